// Applies to a stored text what was changed in its DOCX. Whatever was not changed keeps its source, character for character.
import { diffArrays } from 'diff';
import { readTable } from '#kit/formats/rich-table.ts';
import { editedEmbed, editedInline, editedTable, hasNewLink } from './edited-inline.rules.ts';
import { type Unit, unitsOf } from './units.rules.ts';

/** Past this many changed paragraphs, the text is taken as Word has it. */
const editsMax = 600;

/** A paragraph of the Word file, and the stored one that it comes from. */
interface Pair {
  readonly edited: Unit;
  readonly stored?: Unit | undefined;
}

const keysOf = (units: readonly Unit[]): string => JSON.stringify(units.map(({ key }) => key));

/** Both texts are in syntax 2. The result reads as `edited` does, and is `stored` itself if they read the same. */
export function withWordEdits(stored: string, edited: string): string {
  const source = stored.replace(/\r\n?/g, '\n');
  const [before, after] = [unitsOf(source), unitsOf(edited)];
  const keys = keysOf(after);
  if (keysOf(before) === keys && !hasNewLink(stored, edited)) return stored;
  const pairs = before.length > 0 && paired(before, after);
  if (!pairs) return edited;
  // What follows the last paragraph shows nothing, such as an empty table.
  const end = source.slice(before.reduce((sum, unit) => sum + unit.gap.length + unit.source.length, 0));
  const candidates = [
    () => withStoredLayout(pairs, before) + (pairs.length > 0 ? end : ''),
    () => withWordLayout(pairs),
  ];
  for (const write of candidates) {
    const text = write();
    if (keysOf(unitsOf(text)) === keys) return text;
  }
  return edited;
}

function paired(before: Unit[], after: Unit[]): Pair[] | undefined {
  const runs = diffArrays(before, after, {
    comparator: (a, b) => a.content === b.content,
    maxEditLength: editsMax,
  });
  let next = 0;
  return runs?.flatMap(({ added, removed, value }, rank): Pair[] => {
    if (added) return rewritten(runs[rank - 1]?.removed ? (runs[rank - 1]?.value ?? []) : [], value, before);
    next += value.length;
    return removed ? [] : value.map((edited, at) => ({ edited, stored: before[next - value.length + at] }));
  });
}

const isText = ({ kind }: Unit): boolean => kind !== 'table' && kind !== 'embed';

/** Finds, for each added paragraph, the one that was moved there or that it rewrites. */
function rewritten(removed: readonly Unit[], added: readonly Unit[], all: readonly Unit[]): Pair[] {
  let free = removed;
  return added.map((edited, rank) => {
    const moved = all.find(({ content }) => content === edited.content);
    if (moved) return { edited, stored: moved };
    const isAlike = (one: Unit): boolean => one.kind === edited.kind || (isText(one) && isText(edited));
    if (removed.length === added.length)
      return { edited, stored: removed.slice(rank, rank + 1).find(isAlike) };
    const at = free.slice(0, 10).findIndex((one) => isAlike(one) && sharesWords(one, edited));
    const stored = free[at];
    free = free.slice(at + 1);
    return { edited, stored };
  });
}

function sharesWords(a: Unit, b: Unit): boolean {
  const [own, other] = [a, b].map(({ content }) => new Set(content.match(/[\p{L}\p{N}]+/gu)));
  return 2 * [...(own ?? [])].filter((word) => other?.has(word)).length >= (own?.size ?? 0);
}

function inlineOf({ stored, edited }: Pair): string {
  if (!stored) return edited.inline;
  if (edited.kind === 'embed' && stored.content !== edited.content) return editedEmbed(stored, edited);
  if (stored.kind === 'box' && edited.kind !== 'paragraph') return edited.inline;
  if (stored.content === edited.content && !hasNewLink(stored.inline, edited.inline)) return stored.inline;
  if (stored.kind === 'box' && edited.kind === 'paragraph')
    return editedTable(stored.inline, {
      hasHeader: false,
      rows: [[{ text: edited.inline, colspan: 1, rowspan: 1 }]],
    });
  if (edited.kind === 'table') return editedTable(stored.inline, readTable(edited.inline.split('\n')));
  return stored.kind === edited.kind
    ? editedInline(stored.inline, edited.inline, stored.emphasis)
    : edited.inline;
}

function written(lead: string, inline: string): string {
  return lead + inline.replaceAll('\n', `\n${' '.repeat(lead.length)}`);
}

/** Each paragraph keeps its marker and its indent, and a new one takes those of its nearest like. */
function withStoredLayout(pairs: readonly Pair[], before: readonly Unit[]): string {
  const ranks = new Map(before.map((unit, rank) => [unit, rank]));
  let last = 0;
  const sources = pairs.map((pair, at) => {
    const { stored, edited } = pair;
    const isLike = (one: Unit): boolean =>
      (one.kind === edited.kind || (one === stored && one.kind === 'box' && edited.kind === 'paragraph')) &&
      one.level === edited.level &&
      (one.number === null) === (edited.number === null);
    const rank = stored && isLike(stored) ? ranks.get(stored) : undefined;
    const follows = rank !== undefined && at > 0 && before[rank - 1] === pairs[at - 1]?.stored;
    const gap = (follows && rank > 0) || (rank === 0 && at === 0) ? stored?.gap : edited.gap;
    last = rank ?? last;
    const inline = inlineOf(pair);
    if (stored?.key === edited.key && inline === stored.inline) return gap + stored.source;
    const hasMarker = edited.kind === 'item' || edited.kind === 'heading';
    const like = before.slice(0, last + 1).findLast(isLike) ?? before.find(isLike);
    const isCopied = rank !== undefined || (hasMarker && like?.emphasis === edited.emphasis);
    const lead = (isCopied && like ? like : edited).lead;
    const isRenumbered = edited.number !== null && edited.number !== like?.number;
    return gap + written(isRenumbered ? lead.replace(/\d+(?=\D*$)/, String(edited.number)) : lead, inline);
  });
  return sources.join('');
}

function withWordLayout(pairs: readonly Pair[]): string {
  return pairs
    .map(({ stored, edited }) => {
      const inline = inlineOf({ edited, stored: stored?.emphasis === edited.emphasis ? stored : undefined });
      return edited.gap + written(edited.lead, inline);
    })
    .join('');
}
