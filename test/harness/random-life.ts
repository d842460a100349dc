// A record's life as random moves and waits, made only through forms that people reach by links from their workspace.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { runSql } from './association-board.ts';
import { seedsToPlay } from './seeds.ts';
import type { Answers } from './seen-form.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import { findWayForward, linksOn, takeWay, type WayForward, waysOn } from './ways-forward.ts';
import type { World } from './world.ts';

/** Something that a person may do. */
export interface Move {
  readonly who: string;
  /** The address to which its form is sent. It is also followed as a link. */
  readonly form: RegExp;
  /** The page that holds the form, if that is neither its address nor a page of `pages`. */
  readonly on?: RegExp;
  readonly is?: (way: WayForward) => boolean;
  readonly answers?: Answers | ((way: WayForward) => Answers);
}

export interface Turn {
  /** Days in which nobody does anything. */
  readonly days: number;
  /** Orders the moves. The first one that is offered is made. */
  readonly seed: number;
}

export const turns = (most: number): fc.Arbitrary<Turn[]> =>
  fc.array(fc.record({ days: fc.constantFrom(0, 0, 0, 0, 1, 12, 45, 400), seed: fc.noBias(fc.nat()) }), {
    minLength: 2,
    maxLength: most,
    size: 'max',
  });

/** `usual` lives for each seed. `TOTEM_TEST_LIVES` asks for more. */
export async function sampleLives<T>(life: fc.Arbitrary<T>, usual: number): Promise<T[]> {
  const numRuns = Number(process.env['TOTEM_TEST_LIVES'] ?? usual);
  const samples = seedsToPlay(55).map((seed) => fc.sample(fc.noBias(life), { numRuns, seed }));
  return (await Promise.all(samples)).flat();
}

/** The values that a form offers for a choice, without the blank one. */
export function offeredValues({ page }: WayForward, name: string): string[] {
  const choices = page.root.querySelectorAll(`input[name="${name}"], select[name="${name}"] option`);
  return choices.flatMap((one) => one.getAttribute('value') || []);
}

/** Links to the pages of another council than the main one start with its name. */
function unscoped(address: string): string {
  return address.replace(/^\/assemblees\/[\w-]+/, '');
}

export class Life {
  /** The pages through which people look for forms. */
  pages = /^$/;
  readonly #world: World;
  readonly #people: Readonly<Record<string, Visitor>>;
  readonly #history: string[] = [];
  /** What was read since the last move or wait. */
  readonly #read = new Map<string, SeenPage>();

  constructor(world: World, people: Readonly<Record<string, Visitor>>) {
    this.#world = world;
    this.#people = people;
  }

  async wait(days: number): Promise<void> {
    if (days === 0) return;
    this.#world.at(new Date(this.#world.ctx.now().getTime() + days * 86_400_000).toISOString());
    await runSql(this.#world, "update people.session set expires_at = '2100-01-01'");
    this.#history.push(`${days} days pass`);
    this.#read.clear();
  }

  /** Makes one of these moves at random, if any is offered. It may be refused. */
  async tryOneOf(moves: readonly Move[], seed: number): Promise<void> {
    const all = fc.shuffledSubarray([...moves], { minLength: moves.length });
    for (const move of (await fc.sample(all, { numRuns: 1, seed }))[0] ?? []) {
      const way = await this.#find(move);
      if (way) return void (await this.#make(move, way));
    }
  }

  /** Fails unless one of these moves is offered. */
  async assertOffered(moves: readonly Move[]): Promise<void> {
    for (const move of moves) if (await this.#find(move)) return;
    this.fail('Nobody is offered a way forward');
  }

  /** Makes the first of these moves that is offered and accepted. Fails without one. */
  async goOn(moves: readonly Move[]): Promise<void> {
    for (const move of moves) {
      const way = await this.#find(move);
      if (way && (await this.#make(move, way))) return;
    }
    this.fail('Nobody can go on');
  }

  /** Fails if one of this person's tasks with such an address opens a page without a form. */
  async assertTasksOpenForms(who: string, addresses: RegExp): Promise<void> {
    for (const address of linksOn(await this.#get(who, '/mon-espace')).filter((one) => addresses.test(one)))
      if (waysOn(await this.#get(who, address)).length === 0) this.fail(`The task ${address} has no form`);
  }

  fail(problem: string): never {
    const read = [...this.#read].map(([key, page]) => `${key} (${page.status})`);
    assert.fail([`${problem} after:`, ...this.#history, `Pages read: ${read.join(', ')}`].join('\n  '));
  }

  #visitor(who: string): Visitor {
    return this.#people[who] ?? assert.fail(`nobody is called ${who}`);
  }

  async #get(who: string, address: string): Promise<SeenPage> {
    const key = `${who} ${address}`;
    const page = this.#read.get(key) ?? (await this.#visitor(who).get(address));
    this.#read.set(key, page);
    return page;
  }

  #find({ who, form, on = form, is }: Move): Promise<WayForward | null> {
    return findWayForward(
      { get: (address) => this.#get(who, address) },
      { follows: (address) => [this.pages, on].some((one) => one.test(unscoped(address))), depth: 4 },
      (way) => form.test(unscoped(way.path)) && (is?.(way) ?? true),
    );
  }

  async #make({ who, answers }: Move, way: WayForward): Promise<boolean> {
    // A minute for each move keeps them in order.
    this.#world.at(new Date(this.#world.ctx.now().getTime() + 60_000).toISOString());
    const page = await takeWay(
      this.#visitor(who),
      way,
      typeof answers === 'function' ? answers(way) : answers,
    );
    const refusal = page.status === 200 ? '' : `: ${page.status} ${page.content.slice(0, 400)}`;
    this.#history.push(`${who}, « ${way.button} », ${way.path}${refusal}`);
    if (![200, 409, 422].includes(page.status)) this.fail('An offered form fails');
    if (page.status === 200) this.#read.clear();
    return page.status === 200;
  }
}
