// The player moves the runs on screen through time. It asks the engine one thing after another.
import { byId, offer, reducedMotion, setText } from "./dom.js";
import { Playback } from "./replay.js";
import { clock, percent, say } from "./texts.js";
/** @import { Engine } from "./engine.js" */
/** @import { FollowedRequest, Frame, Move, Outline } from "./protocol.js" */

/** @typedef {Pick<Player, "now" | "end" | "key" | "open" | "playing" | "speed" | "playbacks">} Position */

const quietKey = 42; // few loads use it, so what is written there by hand stays
const approachTime = 1.5e6; // µs of the wall clock

export class Player {
  now = 0;
  end = 0;
  playing = false;
  key = 0; // whose copies are shown
  open = ""; // the system whose machines are shown; empty: the call graph
  /** @type {(Playback | null)[]} */
  playbacks = []; // by pane, of the requests that have led to this instant; any other frame ends them
  /** @type {Frame | null} */
  #frame = null;
  #keyChosen = false;
  #slowed = 0; // the speed of an approach, while it lasts
  #bucket = 1;
  #tasks = Promise.resolve();
  #waiting = 0; // tasks
  #turn = 0; // a move ends early when a later one is asked for
  /** @type {{wall: number, now: number, seen: number} | null} */
  #anchor = null; // when, by the wall clock, playing was at which instant
  /** @type {{to: number, done: number} | null} */
  #far = null; // a move that takes long: its goal, and the share that is done
  /** @type {number[]} */
  #steps = []; // where the steps began that have led here

  /** @param {Engine} engine @param {{show: (frame: Frame) => void, fail: (error: unknown) => void, changed: () => void, nextStop: () => number | null}} page */
  constructor(engine, { show, fail, changed, nextStop }) {
    this.nextStop = nextStop;
    this.engine = engine;
    this.show = show;
    this.fail = fail;
    this.changed = changed;
    byId("play").onclick = () => (this.playing ? this.pause() : this.play());
    byId("step").onclick = () => this.step();
    byId("back").onclick = () => this.back();
    byId("speed").onchange = () => ([this.#anchor, this.#slowed] = [null, 0]);
    byId("time").oninput = () => this.goTo(Math.round((byId("time").valueAsNumber / Number(byId("time").max)) * this.end));
    byId("key").onchange = () => {
      if (byId("key").validity.valid) [this.key, this.#keyChosen] = [Number(byId("key").value), true];
      this.enqueue(() => this.reach({ to: this.now }));
    };
    byId("system").onchange = () => this.look(byId("system").value);
    requestAnimationFrame(this.#tick);
  }

  get speed() {
    return this.#slowed || Number(byId("speed").value);
  }

  get follows() {
    return this.playbacks.length > 0;
  }

  get replaying() {
    return this.playbacks.some((playback) => playback && !playback.over);
  }

  get behind() {
    return this.#far !== null;
  }

  /**
   * fit prepares for the runs of an outline. The usual speed plays them in three minutes at most.
   * @param {Outline} outline @param {boolean} isNew
   */
  fit({ end, bucket, key, open, openable }, isNew) {
    if (isNew) [this.key, byId("key").value, this.#keyChosen] = [key ?? 0, String(key ?? 0), key !== null];
    if (isNew || (this.open && !openable.includes(this.open))) this.open = open;
    [this.end, this.#steps] = [end, []];
    this.#bucket = bucket;
    const speeds = [0.001, 0.01, 0.1, 1, 3];
    for (let speed = 10; speed * 1e6 < end; speed *= 10) speeds.push(speed);
    const usual = speeds.find((speed) => speed >= 1 && end / speed <= 180e6);
    this.#slowed = 0;
    offer(byId("speed"), speeds.map((speed) => [String(speed), `${speed.toLocaleString("en")}×`]), String(isNew || !speeds.includes(this.speed) ? usual : this.speed));
  }

  // keyByHand returns the key of a read or a write. The field and the picture show it from then on.
  keyByHand() {
    if (!this.#keyChosen) [this.key, byId("key").value, this.#keyChosen] = [quietKey, String(quietKey), true];
    return this.key;
  }

  /** @param {number} key whose copies the next frames have */
  showKey(key) {
    [this.key, byId("key").value] = [key, String(key)];
  }

  /**
   * peek makes the frame of an instant without showing it. Another move must follow.
   * @param {number} to @param {(frame: Frame) => void} take
   */
  peek(to, take) {
    this.enqueue(async () => {
      const frame = await this.#move({ to }, "seek");
      if (!frame.behind) take(frame);
    });
  }

  /** @param {string} system */
  look(system) {
    this.open = system;
    return this.enqueue(() => this.reach({ to: this.now }));
  }

  /**
   * enqueue runs a task when those before it are done.
   * @param {() => Promise<void> | false | void} task
   */
  enqueue(task) {
    this.#wait(1);
    const ended = this.#tasks.then(task).catch((error) => {
      this.pause();
      this.fail(error);
    });
    return (this.#tasks = ended.then(() => this.#wait(-1)));
  }

  /**
   * enqueueRestart is for a task that makes the runs again. It takes over the goal of a move that takes long.
   * @param {(to: number) => Promise<void>} task
   */
  enqueueRestart(task) {
    const goal = this.#far?.to;
    if (this.#far) this.#turn++;
    this.engine.stopIfStuck();
    return this.enqueue(() => task(goal ?? this.now));
  }

  /** @param {number} more */
  #wait(more) {
    byId("stage").ariaBusy = String((this.#waiting += more) > 0 || this.replaying);
    if (this.#waiting === 0) byId("time").value = String((this.now / this.end || 0) * Number(byId("time").max)); // before, a hand may be moving it
  }

  /**
   * reach makes a move. The frames on the way are not shown, because they are of another time.
   * @param {Move} move @param {"seek" | "step"} first
   */
  async reach(move, first = "seek") {
    this.#arrive(await this.#move(move, first));
  }

  /** @param {Move} move @param {"seek" | "step"} first */
  async #move(move, first) {
    const turn = this.#turn;
    let frame = await this.engine.call(first, { ...move, key: this.key, open: this.open });
    try {
      while (frame.behind && turn === this.#turn) {
        this.#tell({ to: move.to, done: Math.min(1, Math.floor((100 * frame.now) / move.to) / 100) });
        frame = await this.engine.call("seek", { ...move, key: this.key, open: this.open });
      }
    } finally {
      this.#tell(null);
    }
    this.#anchor = null;
    return frame;
  }

  /** @param {{to: number, done: number} | null} far */
  #tell(far) {
    const was = this.behind;
    this.#far = far;
    if (was === this.behind) this.render();
    else this.changed();
  }

  /** @param {number} to */
  goTo(to) {
    const turn = ++this.#turn;
    [this.#steps, this.#slowed] = [[], 0];
    this.enqueue(() => turn === this.#turn && this.reach({ to }));
  }

  /**
   * approach plays the last moments before an instant at which playing stops, slowly if it is near.
   * @param {number} to
   */
  approach(to) {
    const speeds = [...byId("speed").options].map(({ value }) => Number(value));
    const fitting = speeds.filter((speed) => speed <= Number(byId("speed").value) && speed * approachTime <= to - this.now).at(-1);
    if (!fitting || reducedMotion.matches) {
      this.pause();
      return this.goTo(to);
    }
    this.goTo(Math.round(to - fitting * approachTime));
    this.play();
    this.#slowed = fitting;
  }

  /**
   * follow goes to the instant at which some requests have ended, and plays them back.
   * @param {(FollowedRequest | null)[]} requests @param {number} to
   */
  follow(requests, to) {
    const turn = ++this.#turn;
    [this.playing, this.#steps, this.#slowed] = [false, [], 0];
    const before = Math.min(...requests.flatMap((request) => request?.operation.from ?? [])) - 1;
    this.enqueue(async () => {
      if (turn !== this.#turn) return;
      const reached = await this.#move({ to: before }, "seek");
      if (turn !== this.#turn) return this.#arrive(reached);
      const { frame, replays } = await this.engine.call("follow", { to, key: this.key, open: this.open, requests });
      this.#arrive(frame, replays.map((replay) => replay && new Playback(replay)));
    });
  }

  step() {
    this.pause();
    this.enqueue(() => {
      this.#steps.push(this.now);
      return this.reach({ to: this.end }, "step");
    });
  }

  // back takes back a step, or else goes to the beginning of a bucket of the curves.
  back() {
    this.pause();
    this.enqueue(() => this.reach({ to: this.#steps.pop() ?? Math.max(0, Math.ceil(this.now / this.#bucket - 1) * this.#bucket) }));
  }

  play() {
    if (this.now >= this.end) this.goTo(0);
    [this.playing, this.#anchor, this.#steps, this.#slowed] = [true, null, [], 0];
    this.render();
  }

  pause() {
    const was = this.playing;
    this.playing = false;
    this.render();
    const turn = this.#turn;
    if (was) this.enqueue(() => turn === this.#turn && this.reach({ to: this.now })); // for the messages under way
  }

  // stop also gives up a move that takes long.
  stop() {
    this.pause();
    this.playbacks = [];
    this.#turn++;
  }

  render() {
    setText(byId("play"), this.playing ? say("pause") : say("play"));
    setText(byId("clock"), this.#far ? say("catchingUp", percent(this.#far.done)) : clock(this.now, this.end));
    byId("time").ariaValueText = clock(this.now, this.end);
  }

  /** @param {Frame} frame @param {(Playback | null)[]} playbacks */
  #arrive(frame, playbacks = []) {
    [this.now, this.#frame, this.playbacks] = [frame.now, frame, playbacks];
    if (this.now >= this.end) this.playing = false;
    this.render();
    this.show(frame);
  }

  /** @param {number} wall */
  #tick = (wall) => {
    requestAnimationFrame(this.#tick);
    if (this.replaying && this.#frame && this.#waiting === 0) {
      for (const playback of this.playbacks) playback?.advance();
      this.show(this.#frame);
      this.#wait(0);
    }
    if (!this.playing || this.#waiting > 0) return;
    if (!this.#anchor || wall - this.#anchor.seen > 1000) this.#anchor = { wall, now: this.now, seen: wall }; // a hidden tab gets no frames
    this.#anchor.seen = wall;
    const stop = this.nextStop();
    if (stop === null) {
      this.#anchor = null;
      return;
    }
    const to = Math.min(stop, this.#anchor.now + Math.round((wall - this.#anchor.wall) * 1000 * this.speed));
    this.enqueue(async () => {
      const frame = await this.engine.call("seek", { to, key: this.key, open: this.open });
      if (frame.behind) this.#anchor = null; // as fast as it goes, without a debt
      if (frame.now === stop) this.playing = false;
      this.#arrive(frame);
    });
  };
}
