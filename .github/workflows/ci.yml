# Checks each change. A tag such as v1.0.0 also builds the archives, attaches them to a release,
# and publishes the lab. See docs/extending/testing.md.
name: ci

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  check:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        # Together these are all parts of .ci/run. Its part scripts checks that.
        include:
          - {name: static, parts: form vet api lint scripts web starters}
          - {name: tests, parts: quick middle}
          - {name: lab, parts: build lab}
          - {name: digests, parts: digests}
    runs-on: ubuntu-latest
    # The scripts install Debian's packages. Ubuntu's chromium is only a wrapper of a snap.
    container: golang:1.27-bookworm
    timeout-minutes: 60
    env:
      # Go, staticcheck, nines lab and .ci/run all keep their caches under XDG_CACHE_HOME.
      XDG_CACHE_HOME: /cache
      GOMODCACHE: /cache/modules
      npm_config_cache: /cache/npm
    steps:
      - uses: actions/checkout@v7
      # A cache cannot be changed, so each commit saves its own, and begins with the newest.
      - uses: actions/cache@v5
        with:
          path: /cache
          key: ${{ matrix.name }}-${{ hashFiles('go.sum') }}-${{ github.sha }}
          restore-keys: ${{ matrix.name }}-${{ hashFiles('go.sum') }}-
      # Debian 12 has Node.js 18, which is too old for eslint.
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The checkout belongs to another user than the container's, and go build asks git about it.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ github.ref_type == 'tag' && '--afresh' || '' }} ${{ matrix.parts }}

  build:
    if: github.ref_type == 'tag'
    needs: check
    runs-on: ubuntu-latest
    container: golang:1.27-bookworm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: .ci/release
      # This fails if the tag is not the program's version.
      - name: Write the lab
        run: |
          name=nines-$GITHUB_REF_NAME-linux-amd64
          tar -xzf "dist/$name.tar.gz"
          "$name/nines" lab -o site
      - uses: actions/upload-artifact@v7
        with:
          name: archives
          path: dist
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  release:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: archives
          path: dist
      - run: gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --notes "See docs/upgrading.md."
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  lab:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
