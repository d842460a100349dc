// An imported dossier's answers of syntax 2. Its blocks keep the values that its own site counted.
import { sha256 } from '#kit/base/ids.ts';
import { withPictureLayouts } from '#kit/formats/rich-text.ts';
import type { Illustrations } from '../../candidature/downloads/illustrations.rules.ts';
import { overviewLines } from '../../model/overview.rules.ts';
import { importedPrefix, planPrefix } from '../../model/rich-answer.rules.ts';

/** Other values get another id, so that an earlier version of an answer keeps its own. */
export function importedId(block: Illustrations['blocks'][number]): string {
  return importedPrefix + sha256(JSON.stringify(block)).slice(0, 16);
}

/** A block that had no values there is not counted here either. */
export function importedText(illustrations: Illustrations | undefined, key: string): string | undefined {
  const answer = illustrations?.answers.find((one) => one.key === key);
  const text = answer?.layouts
    ? withPictureLayouts(answer.text, (rank) => answer.layouts?.[rank])
    : answer?.text;
  return text?.replace(/^(!\[.*\]\(block:)([\w-]*)(?=\)[ \t]*$)/gm, (_, start: string, id: string) => {
    if (id.startsWith(planPrefix)) return start + id;
    const block = illustrations?.blocks.find((one) => one.id === id);
    return start + (block ? importedId(block) : importedPrefix);
  });
}

/** Changes with the cover, the colour, the logo or the first page. */
export function brandingHash({ cover, colour, logo, overview = [] }: Illustrations): string {
  return sha256(JSON.stringify([cover, colour, logo, ...overviewLines(overview, 'fr')]));
}
