// Who the links of a whole file go to. An organisation that is not listed is planned once, however the file spells it.

import { splitNames } from '#kit/imports/rows.ts';
import { isSameOrganisation } from '#register/actors/actors/identity.rules.ts';
import { isListed, type KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { isNotName } from '#register/actors/actors/not-names.rules.ts';
import type { Kind } from '#register/actors/core/vocabulary.rules.ts';
import {
  abbreviates,
  findTarget,
  isTargetName,
  readTargetName,
  type TargetName,
} from '#register/actors/links/names.rules.ts';
import type { NewTarget } from '#register/actors/model/import-plan.rules.ts';
import type { GivenLink } from '../read-row.rules.ts';
import { kindOfName } from './columns.rules.ts';
import { NamesByIdentifier, spellingKey } from './identifiers.rules.ts';

const otherNamesMax = 10;

export class LinkTargets {
  readonly #index: ActorIndex;
  readonly #nonCompanies: ReadonlySet<string>;
  readonly #back: ReadonlySet<string>;
  readonly #leftOut: ReadonlySet<string>;
  readonly #planned = new Map<string, NewTarget>();
  readonly #bySpelling = new Map<string, string>();
  readonly #byIdentifier = new NamesByIdentifier();

  /** Planned organisations are added to `index`. `back` has the withdrawn ones that the file's rows bring back, and `leftOut` the new ones that are not created. */
  constructor(
    index: ActorIndex,
    nonCompanies: ReadonlySet<string>,
    back: ReadonlySet<string>,
    leftOut: ReadonlySet<string>,
  ) {
    this.#leftOut = leftOut;
    this.#index = index;
    this.#nonCompanies = nonCompanies;
    this.#back = back;
  }

  planned(id: string): NewTarget | undefined {
    return this.#planned.get(id);
  }

  /** By its own name, or else by another that has the same identifier in the file. */
  find(named: TargetName, kind?: Kind | null): readonly KnownActor[] {
    if (kind === 'academic' && /^\p{Lu}{2,8}$/u.test(named.name)) {
      // A startup may have a laboratory's acronym as its name.
      const bearers = this.#index.matching({ name: named.name });
      const isStartup = (one: KnownActor): boolean => !one.isNotCompany && one.name !== named.name;
      if (bearers.some(isStartup)) return bearers.filter((one) => !isStartup(one));
    }
    const exists = ({ id, state }: KnownActor): boolean => state !== 'withdrawn' || this.#back.has(id);
    const own = this.#findByName(named);
    if (own.some(exists)) return own;
    const others = this.#byIdentifier.sameAs(named.name).map((one) => this.#findByName(one));
    return others.find((found) => found.some(exists)) ?? own;
  }

  #findByName(name: TargetName): readonly KnownActor[] {
    return findTarget(this.#index, name, (id) => !this.#nonCompanies.has(id) && !this.#planned.has(id));
  }

  /** The organisations that one part of a cell names. */
  namesIn({ to, targets }: GivenLink): TargetName[] {
    const acronyms = splitNames(targets?.acronyms ?? '');
    const parts = this.#isKnown(to)
      ? [to]
      : to.split(/,(?=\S)/).flatMap((part) => this.#split(part, targets?.kind, acronyms.length));
    const isAligned = targets?.isWholeCell && acronyms.length === parts.length;
    return parts.map((part, at) => {
      const { name, acronym } = this.#isKnown(part)
        ? { name: part, acronym: undefined }
        : readTargetName(part);
      const fitting = isAligned ? [acronyms[at]] : acronyms.filter((one) => abbreviates(one, name));
      return { name, acronym: acronym ?? (fitting.length === 1 ? fitting[0] : undefined) };
    });
  }

  /** Plans the unlisted organisations of a link. Identifiers and acronyms go first, since they tie two spellings together. */
  add(link: GivenLink, which: 'identifiers' | 'with acronym' | 'all'): void {
    const kind = link.targets?.kind;
    if (which === 'identifiers') this.#readIdentifiers(link);
    if (!kind || which === 'identifiers') return;
    for (const named of this.namesIn(link))
      if ((named.acronym || which === 'all') && isTargetName(named.name) && !isNotName(named.name))
        this.#plan(named, kind);
  }

  /** Only where the cell has as many identifiers as names. */
  #readIdentifiers(link: GivenLink): void {
    if (!link.targets?.identifiers || !link.targets.isWholeCell) return;
    const { column, cell } = link.targets.identifiers;
    const identifiers = cell
      .replaceAll(' ', '')
      .toUpperCase()
      .split(/[,;|\n]/);
    const names = this.namesIn(link);
    if (names.length !== identifiers.length) return;
    for (const [at, named] of names.entries())
      if (/[1-9]/.test(identifiers[at] ?? '') && isTargetName(named.name))
        this.#byIdentifier.add(`${column} ${identifiers[at]}`, named);
  }

  #isKnown(name: string): boolean {
    return this.#index.named(name).length > 0;
  }

  /** A laboratory's name may hold commas: « Sols, Solides, Structures et Risques ». */
  #split(text: string, kind: Kind | null | undefined, acronymCount: number): string[] {
    // Without the parent in "CEA>CEA Grenoble", or a postal address.
    const whole = text
      .slice(text.lastIndexOf('>') + 1)
      .replace(/, \d+(?: ?bis)?,? .*/, '')
      .trim();
    const parts = splitNames(whole);
    if (parts.length < 2) return parts;
    if (this.#isKnown(whole)) return [whole];
    const isName = (part: string): boolean =>
      /\p{Lu}[\p{Lu}\d]/u.test(part) || kindOfName(part) !== undefined;
    const isList =
      kind !== 'academic' ||
      parts.every(isName) ||
      (acronymCount !== 1 && parts.some((part) => this.#isKnown(part)));
    return isList ? parts : [whole];
  }

  #mayBeKnown(name: string): boolean {
    return this.#index.matching({ name }, true).some((one) => isListed(one) && !this.#leftOut.has(one.id));
  }

  #plan(named: TargetName, kind: Kind): void {
    const found = this.find(named, kind);
    const known = found.filter(({ id, state }) => state !== 'withdrawn' || this.#back.has(id));
    const spelling = spellingKey(named.name);
    const id = known[0]?.id ?? this.#bySpelling.get(spelling) ?? `target:${this.#planned.size}`;
    const before = this.#planned.get(id);
    if (known.length > 1 || (known.length === 1 && !before)) return;
    this.#bySpelling.set(spelling, id);
    const names = before ? [before.name, ...before.otherNames] : [];
    for (const name of [named.name, named.acronym])
      if (name && names.length <= otherNamesMax && !names.some((one) => isSameOrganisation(one, name)))
        names.push(name);
    const [name = named.name, ...otherNames] = names;
    if (before?.otherNames.length === otherNames.length) return;
    const withdrawnId = found.find(
      (one) => this.#nonCompanies.has(one.id) && isSameOrganisation(one.name, name),
    )?.id;
    const isIncubator = kind === 'academic' && kindOfName(name) === 'accelerator';
    this.#planned.set(id, {
      name,
      kind: isIncubator ? 'accelerator' : kind,
      withdrawnId,
      ...(!before && this.#mayBeKnown(name) && { isDoubtful: true }),
      ...before,
      otherNames,
    });
    this.#index.replace(
      [id],
      [
        {
          id,
          slug: id,
          state: 'listed',
          name,
          names,
          sirens: [],
          aliases: [],
          communeCode: null,
          isNotCompany: true,
        },
      ],
    );
  }
}
