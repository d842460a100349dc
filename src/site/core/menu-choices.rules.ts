// The menu and the footer as the team arranged them.
import type { Said, WrittenText } from '#kit/base/i18n.ts';
import { isWebAddress } from '#kit/formats/markdown.ts';
import type { MenuEntry } from './menu.rules.ts';

export type MenuName = 'header' | 'footer';

/** What the team chose for one entry. What it left alone follows the default. */
export interface MenuChoice {
  /** A section's path, or the id of a page or of a link. */
  readonly key: string;
  /** For a section or a page, a blank language keeps its own name. */
  readonly label?: WrittenText | undefined;
  readonly isShown?: boolean | undefined;
  /** Makes it a link that the team added. */
  readonly address?: string | undefined;
}

/** Each list is in the team's order. */
export type MenuChoices = Readonly<Partial<Record<MenuName, readonly MenuChoice[]>>>;

/** An entry that a menu can hold, and how it stands by default. */
export interface OfferedEntry extends MenuEntry {
  readonly key: string;
  readonly state: 'shown' | 'empty' | 'hidden';
}

export interface ArrangedEntry extends OfferedEntry {
  readonly choice: MenuChoice;
}

export type MenuChange =
  | { readonly act: 'up' | 'down' | 'show' | 'hide' | 'remove'; readonly key: string }
  | ({ readonly act: 'add' | 'edit' } & Omit<MenuChoice, 'isShown'>);

export const addedLinksMax = 20;

/** What the team typed in each language. */
export function typedLabel(label: WrittenText | undefined): Said {
  return { fr: label?.lang === 'en' ? '' : (label?.fr ?? ''), en: label?.en ?? '' };
}

/** A name that has no translation follows the French one. */
export function renamed(own: Said, label: WrittenText | undefined): Said {
  const { fr, en } = typedLabel(label);
  return { fr: fr || own.fr, en: en || (own.en === own.fr && fr) || own.en };
}

/** The entries in the team's order. One that the team has not placed follows the entry that precedes it by default. */
export function arranged(
  offered: readonly OfferedEntry[],
  choices: readonly MenuChoice[] = [],
): ArrangedEntry[] {
  const entries = choices.flatMap((choice): ArrangedEntry[] => {
    const { key, label, address, isShown } = choice;
    const entry: OfferedEntry | undefined =
      address && label
        ? { key, label, path: address, state: 'shown' }
        : offered.find((one) => one.key === key);
    if (!entry) return [];
    const chosen = isShown ? 'shown' : 'hidden';
    return [
      {
        ...entry,
        choice,
        label: address ? entry.label : renamed(entry.label, label),
        state: isShown === undefined ? entry.state : chosen,
      },
    ];
  });
  const placeOf = (key: string | undefined): number => entries.findIndex((one) => one.key === key);
  for (const [rank, entry] of offered.entries())
    if (placeOf(entry.key) < 0)
      entries.splice(placeOf(offered[rank - 1]?.key) + 1, 0, { ...entry, choice: { key: entry.key } });
  return entries;
}

/** Those that visitors see. Each stands for its sections that they do not. */
export function shownEntries(entries: readonly ArrangedEntry[]): ArrangedEntry[] {
  const left = entries.filter((one) => one.state !== 'shown');
  return entries
    .filter((one) => one.state === 'shown')
    .map((entry) => {
      const children = left.filter((one) => one.parent === entry.path);
      return {
        ...entry,
        also: [entry.also ?? [], ...children.map((one) => [one.path, ...(one.also ?? [])])].flat(),
      };
    });
}

/** The choices after one change. An entry moves past the next one that is not hidden. */
export function withChange(entries: readonly ArrangedEntry[], change: MenuChange): MenuChoice[] {
  // A section that a full menu left out stays out.
  const choices = entries.map(({ choice, key, state }) =>
    state === 'hidden' && key.startsWith('/') ? { ...choice, isShown: false } : choice,
  );
  const rank = entries.findIndex((one) => one.key === change.key);
  const choice = choices[rank];
  if (change.act === 'add' || change.act === 'edit') {
    const { act, ...typed } = change;
    if (choice) return choices.with(rank, { ...choice, ...typed });
    return act === 'add' ? [...choices, typed] : choices;
  }
  if (!choice) return choices;
  if (change.act === 'remove') return choice.address ? choices.toSpliced(rank, 1) : choices;
  if (change.act === 'show' || change.act === 'hide')
    return choices.with(rank, { ...choice, isShown: change.act === 'show' });
  const to =
    change.act === 'up'
      ? entries.findLastIndex((one, at) => at < rank && one.state !== 'hidden')
      : entries.findIndex((one, at) => at > rank && one.state !== 'hidden');
  return to < 0 ? choices : choices.toSpliced(rank, 1).toSpliced(to, 0, choice);
}

/** A path of this site, a web address or a mail address, as a link holds it; null for anything else. */
export function readMenuAddress(typed: string): string | null {
  if (/[\s\\\p{C}]/u.test(typed)) return null;
  const path = typed.replace(/^\/en(\/|$|(?=[?#]))/, '/');
  if (path.startsWith('/')) return path.startsWith('//') ? null : path;
  if (isWebAddress(typed)) return typed;
  const [, mailbox] = /^(?:mailto:)?([^@:/?]+@[^@:/?.]+(?:\.[^@:/?.]+)+(?:\?.*)?)$/i.exec(typed) ?? [];
  return mailbox ? `mailto:${mailbox}` : null;
}
