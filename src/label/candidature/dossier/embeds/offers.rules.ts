// Which data blocks answer a question, and how one is added to its text.
import { type Embed, embedSource, type RichPart, richParts } from '#kit/formats/rich-text.ts';
import type { BlockChoice } from '#register/public.ts';
import { blockTopics, type CallQuestion } from '../../../model/call-content.rules.ts';
import { embedsOf, type WrittenText } from '../answers/rules.ts';

const offersMax = 6;

/** Those of the topic that the call gives to the question, without those that the answer already shows. */
export function blocksFor(
  { blocks: topic }: Pick<CallQuestion, 'blocks'>,
  choices: readonly BlockChoice[],
  answer: WrittenText | null,
): BlockChoice[] {
  const shown = new Set((answer ? embedsOf(answer) : []).map(({ id }) => id));
  const otherPeriods = choices.filter(({ id }) => id.startsWith('outcomes-')).slice(1);
  const unused = choices.filter((one) => !shown.has(one.id) && !otherPeriods.includes(one));
  const starts: readonly string[] = topic ? blockTopics[topic] : [];
  return starts.flatMap((start) => unused.filter(({ id }) => id.startsWith(start))).slice(0, offersMax);
}

export function blockEmbed({ id, label, caption }: BlockChoice): Embed {
  return { kind: 'block', id, label: caption ?? label };
}

/** A form that is sent twice adds its line once. */
export function withEmbed(text: string, embed: Embed): string {
  const parts = richParts(text);
  const isThere = (part: RichPart): boolean =>
    'id' in part && embedSource({ kind: part.kind, id: part.id, label: part.label }) === embedSource(embed);
  if (parts.some(isThere)) return text;
  const slot = parts.findIndex((part) => embed.kind === 'image' && part.kind === 'image' && part.id === '');
  // It takes the width and the row of the missing picture.
  const line = embedSource({ ...parts[slot], ...embed });
  return parts
    .map(({ source }) => source)
    .toSpliced(slot < 0 ? parts.length : slot, 1, line)
    .join('\n\n');
}
