// What a dossier's first page shows below its summary. It holds public data only.
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { findingChart } from '#register/parts.tsx';
import { findingPrefix, isWeakness, keptFindings } from '#register/public.ts';
import type { AnswerBlock } from '../../../model/rich-answer.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { directoryReader } from '../figures/counts.queries.ts';
import { leadersBlock } from './champions.queries.ts';
import { brandingAmong, readAssets } from './queries.ts';
import { findBlock } from './resolve.queries.ts';

const findingsMax = 3;
const championsMax = 6;

/** The champions with the finding on their share of the funds, whose note follows theirs. It is their title if all those that it counts are shown. */
function withShare(champions: AnswerBlock, share: AnswerBlock, isTitle: boolean): AnswerBlock {
  const texts = (lang: Lang): AnswerBlock[Lang] => {
    const [own, { title, caption, caveat, definition, perimeter }] = [champions[lang], share[lang]];
    return {
      ...own,
      ...(isTitle && { claim: title }),
      caveat: [!isTitle && `${title}.`, `${caption}.`, caveat, own.caveat].filter(Boolean).join(' '),
      definition: `${own.definition} ${definition}`,
      perimeter,
    };
  };
  return { ...champions, fr: texts('fr'), en: texts('en') };
}

/** A page gives one number of companies: beside a finding that prints a list's, the directory's is left out if it differs. */
function withoutOtherCounts(counts: AnswerBlock, listed: readonly number[]): AnswerBlock {
  const texts = (lang: Lang): AnswerBlock[Lang] => ({
    ...counts[lang],
    items: counts[lang].items.filter(
      (item) =>
        (item.counts !== 'companies' && item.counts !== 'startups') ||
        listed.every((count) => item.text === formatNumber(count, lang)),
    ),
  });
  return { ...counts, fr: texts('fr'), en: texts('en') };
}

/**
 * The first kept strengths, with plain counts where there are too few, then the champions.
 * An imported dossier keeps what its own site showed.
 */
export async function readOverview(reader: Ctx, dossier: Pick<Candidature, 'id'>): Promise<AnswerBlock[]> {
  const imported = brandingAmong(await readAssets(reader, dossier.id))?.overview;
  if (imported) return [...imported];
  const ctx = await directoryReader({ ...reader, seesTeamOnly: false }, dossier.id);
  if (!ctx) return [];
  const all = (await keptFindings(ctx)).filter((one) => !isWeakness(one));
  const counted = all.find(({ key }) => key === 'champions-funds')?.champions;
  const kept = all.map((finding) => ({
    ...findingChart(finding, civilDay(ctx.now())),
    id: findingPrefix + finding.key,
  }));
  const leaders = await leadersBlock(ctx, championsMax, counted?.hasStatedTotal);
  const share = leaders ? kept.find(({ id }) => id === `${findingPrefix}champions-funds`) : undefined;
  const findings = kept.filter((one) => one !== share).slice(0, findingsMax);
  const counts = findings.length < findingsMax ? await findBlock(ctx, dossier, [], 'figures') : null;
  const listed = all.flatMap((one) => one.listedCompanies ?? []);
  const plain = counts && withoutOtherCounts(counts, listed);
  return [
    ...(plain?.fr.items.length ? [plain] : []),
    ...findings,
    ...(leaders
      ? [share ? withShare(leaders.block, share, (counted?.count ?? 0) <= championsMax) : leaders.block]
      : []),
  ];
}
