// Keeps the known actors by id, by slug and by the keys of their identity.
import { present } from '#kit/base/result.ts';
import { NumbersByKey } from '#kit/cache/numbers-by-key.ts';
import { PackedList } from '#kit/cache/packed-list.ts';
import { type Identity, type IdentityRecord, identityKeys, identityOf } from './identity.rules.ts';
import { type KnownActor, recordOf, type Sought } from './known-actor.rules.ts';

/** Of names, SIREN and websites together, for one actor. */
const learntMax = 40;

/** The actors are kept outside the heap. One that is found again is the same object, as long as the caller holds it. */
export class ActorStore {
  readonly #actors = new PackedList<KnownActor>();
  readonly #positions = { id: new NumbersByKey(), slug: new NumbersByKey(), key: new NumbersByKey() };
  readonly #base: ActorStore | undefined;
  /** The ids of the base's actors that were replaced here, and their keys. Only the lengths of the lists are used. */
  readonly #replaced = { id: new NumbersByKey(), key: new NumbersByKey() };
  /** A row is often stored just after it was compared, and mostly says what its actor does: its identity is then read once. */
  #last: KeyedRecord | undefined;

  /** It answers as if the actors of `base` had been added first, by slug. They are not copied, and `base` is never changed. */
  constructor(actors: readonly KnownActor[], base?: ActorStore) {
    this.#base = base;
    for (const actor of actors) this.add(actor);
  }

  add(actor: KnownActor): void {
    this.#actors.shared(this.#store(actor), actor);
  }

  /** The same for actors that the caller does not keep, which can then be freed at once. */
  addCopies(actors: readonly KnownActor[]): void {
    for (const actor of actors) this.#store(actor);
  }

  /** Puts `fresh` in the place of the actors with these ids. */
  replace(ids: Iterable<string>, fresh: readonly KnownActor[]): void {
    for (const id of ids) this.#remove(id);
    this.addCopies(fresh);
  }

  /** Adds what a row says of an actor, so that the rows below are compared with that too. */
  learn(actor: KnownActor, sought: Sought): void {
    const given = recordOf(sought);
    if (saysTheSame(actor, given)) return;
    const learnt = {
      ...actor,
      names: [...new Set([...actor.names, ...given.names])],
      sirens: [...new Set([...actor.sirens, ...given.sirens])],
      websites: [...new Set([...(actor.websites ?? []), ...(given.websites ?? [])])],
      communeCode: actor.communeCode ?? given.communeCode,
    };
    const count = clueCount(learnt);
    if (count > clueCount(actor) && count <= learntMax) this.replace([actor.id], [learnt]);
  }

  withId(id: string): KnownActor | undefined {
    return this.all('id', id).at(-1);
  }

  /** Its own slug, or that of a profile merged into it. */
  withSlug(slug: string): KnownActor | undefined {
    return this.all('slug', slug).at(-1);
  }

  /** Every actor, in no particular order. */
  *[Symbol.iterator](): Generator<KnownActor> {
    for (const actor of this.#base ?? []) if (!this.#isReplaced(actor.id)) yield actor;
    for (let position = 0; position < this.#actors.length; position += 1) {
      const actor = this.#actors.at(position);
      if (actor && this.#positions.id.get(actor.id).includes(position)) yield actor;
    }
  }

  slugs(): ReadonlySet<string> {
    const slugs = new Set<string>();
    for (const actor of this) for (const slug of [actor.slug, ...actor.aliases]) slugs.add(slug);
    return slugs;
  }

  #store(actor: KnownActor): number {
    const position = this.#actors.add(actor);
    this.#eachKey(actor, (index, key) => index.add(key, position));
    return position;
  }

  #remove(id: string): void {
    for (const position of this.#positions.id.get(id)) {
      const actor = this.#actors.at(position);
      if (actor) this.#eachKey(actor, (index, key) => index.remove(key, position));
    }
    const inBase = this.#base?.withId(id);
    if (!inBase || this.#isReplaced(id)) return;
    this.#replaced.id.add(id, 0);
    for (const key of this.read(inBase).keys) this.#replaced.key.add(key, 0);
  }

  #eachKey(actor: KnownActor, visit: (index: NumbersByKey, key: string) => void): void {
    visit(this.#positions.id, actor.id);
    for (const slug of [actor.slug, ...actor.aliases]) visit(this.#positions.slug, slug);
    for (const key of this.read(actor).keys) visit(this.#positions.key, key);
  }

  protected isEmpty(): boolean {
    return this.#actors.length === 0 && (this.#base?.isEmpty() ?? true);
  }

  protected read(record: IdentityRecord): KeyedRecord {
    if (this.#last && saysTheSame(this.#last.record, record)) return this.#last;
    const identity = identityOf(record);
    this.#last = { record, identity, keys: identityKeys(identity) };
    return this.#last;
  }

  protected all(by: 'id' | 'slug' | 'key', key: string): KnownActor[] {
    const own = this.#positions[by]
      .get(key)
      .map((position) => present(this.#actors.shared(position), 'a key names an actor'));
    if (!this.#base) return own;
    const kept = this.#base.all(by, key).filter(({ id }) => !this.#isReplaced(id));
    return kept.sort((a, b) => (a.slug < b.slug ? -1 : 1)).concat(own);
  }

  protected count(key: string): number {
    const inBase = this.#base ? this.#base.count(key) : 0;
    return this.#positions.key.count(key) + (inBase === 0 ? 0 : inBase - this.#replaced.key.count(key));
  }

  #isReplaced(id: string): boolean {
    return this.#replaced.id.count(id) > 0;
  }
}

interface KeyedRecord {
  readonly record: IdentityRecord;
  readonly identity: Identity;
  readonly keys: readonly string[];
}

function saysTheSame(a: IdentityRecord, b: IdentityRecord): boolean {
  if (a.name !== b.name || a.communeCode !== b.communeCode || (a.country ?? null) !== (b.country ?? null))
    return false;
  return (['names', 'otherNames', 'sirens', 'websites', 'departments'] as const).every((list) => {
    const [some, others] = [a[list] ?? [], b[list] ?? []];
    return some.every((one) => others.includes(one)) && others.every((one) => some.includes(one));
  });
}

function clueCount({ names, sirens, websites = [], communeCode }: KnownActor): number {
  return new Set(names).size + sirens.length + websites.length + Number(communeCode !== null);
}
