// A kept finding as a data block: its sentence is the title.
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { bareSvg } from '#kit/http/svg-file.tsx';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { findingLabel, findingWords, withdrawalText } from '#register/observatory/findings/messages.ts';
import {
  type Audience,
  type Finding,
  sentenceOf,
} from '#register/observatory/findings/model/finding.rules.ts';
import {
  captionText,
  datedSource,
  pictureContent,
  remarkText,
} from '#register/observatory/findings/model/shown.rules.ts';
import { findingSketch } from '#register/observatory/findings/model/sketch.component.tsx';
import { proposedFindings } from '#register/observatory/findings/proposals.queries.ts';
import { checkedFindings, keptFinding, keptFindings } from '#register/observatory/findings/queries.ts';
import {
  type BlockChoice,
  type BlockTexts,
  type DirectoryBlock,
  findingPrefix,
  storedItem,
} from './rules.ts';

/** They have no caption, which would stay in the text with its figures once these have changed. */
export async function findingChoices(ctx: Ctx, lang: Lang): Promise<BlockChoice[]> {
  return (await keptFindings(ctx, 'dossier')).map((finding) => ({
    id: findingPrefix + finding.key,
    label: findingLabel(finding, lang),
    caption: '',
  }));
}

/** Without a picture file: its reader draws it from its shape. */
export function findingChart(finding: Finding, today: string): DirectoryBlock {
  const { picture, note } = finding;
  // A block's date is a day. A list that has only a month or a year gives it with its name.
  const isDay = /^\d{4}-\d\d-\d\d$/.test(note.day);
  const texts = (lang: Lang): BlockTexts => ({
    title: sentenceOf(finding, lang),
    items: pictureContent(picture, lang).items.map((one) => storedItem(one, lang)),
    caption: captionText(finding, lang),
    ...(finding.caveat && { caveat: finding.caveat[lang] }),
    remark: remarkText(finding, lang),
    definition: note.definition[lang],
    perimeter: note.perimeter[lang],
    source: isDay ? note.source[lang] : datedSource(finding, lang),
  });
  return {
    kind: 'chart',
    shape: picture.kind,
    day: isDay ? note.day : today,
    fr: texts('fr'),
    en: texts('en'),
  };
}

/** Why this finding's block is empty. `name` is its last sentence, which may hold a figure that is now hidden. */
export async function whyNoFinding(
  reader: Ctx,
  id: string,
  lang: Lang,
): Promise<{ name: string; cause: string }> {
  const ctx = publicReader(reader);
  const key = id.slice(findingPrefix.length);
  const kept = (await checkedFindings(ctx)).find((one) => one.key === key);
  if (kept?.withdrawal)
    return { name: kept.lastRead[lang], cause: withdrawalText(kept.withdrawal, kept.finding)[lang] };
  const proposal = (await proposedFindings(ctx)).find((one) => one.key === key);
  return { name: proposal ? sentenceOf(proposal, lang) : '', cause: findingWords.notKept[lang] };
}

/** Null unless it is kept and still holds. */
export async function keptFindingBlock(
  ctx: Ctx,
  id: string,
  audience?: Audience,
): Promise<DirectoryBlock | null> {
  const finding = await keptFinding(ctx, id.slice(findingPrefix.length), audience);
  if (!finding) return null;
  const svgIn = (lang: Lang): string =>
    bareSvg({ lang, title: sentenceOf(finding, lang), ...findingSketch(finding, lang) });
  return {
    ...findingChart(finding, civilDay(ctx.now())),
    kind: 'map',
    isWide: true,
    svg: svgIn('fr'),
    svgEn: svgIn('en'),
  };
}
