import { inLang } from '#kit/base/i18n.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { figureSaid, kindOf, periodSaid, sectorsOf } from '#register/public.ts';
import { delegatesOf } from '../core/model.rules.ts';
import { raisedText } from '../core/raised.rules.ts';
import { all, facts, heading, readIn, said, standText, withFallback } from './blocks.component.ts';
import { type NetworkPress, networkPortrait } from './network.component.ts';
import type { PressFacts } from './queries.ts';

/** A cohort's companies are by rank, wherever they are listed. */
export function everyPortrait(
  visit: Visit,
  { mission, cohort, members, portraits }: PressFacts,
  { companies }: NetworkPress,
): PdfBlock[] {
  const here = cohort || companies.length === 0 ? portraits : [];
  const bySlug = new Map([
    ...here.map((one) => [one.actor.slug, portraitBlocks(visit, one, mission)] as const),
    ...companies.map((one) => [one.slug, networkPortrait(visit, one)] as const),
  ]);
  const withoutProfile = mission ? delegatesOf(mission).filter((one) => !one.actor) : [];
  return [
    ...(cohort ? members.flatMap((one) => bySlug.get(one.slug) ?? []) : [...bySlug.values()].flat()),
    ...withoutProfile.flatMap(({ key, name, siren }) => [
      heading(2, name),
      ...said(standText(mission, { key, siren }, visit.lang)),
      facts([['SIREN', siren && formatSiren(siren)]]),
    ]),
  ];
}

function portraitBlocks(
  visit: Visit,
  { actor, figures, cohorts, companyFacts, raised }: PressFacts['portraits'][number],
  mission: PressFacts['mission'],
): PdfBlock[] {
  const { lang } = visit;
  const w = inLang(all, lang);
  // The last year of each indicator, rivals included.
  const items = figures.flatMap(({ indicator, years }) =>
    (years[0]?.figures ?? []).map(({ period, content, source, readOn }) =>
      [
        `${indicator.name[lang]}, ${periodSaid(indicator.kind, period, lang)}`,
        figureSaid(content, indicator, lang),
        readIn(source.publisher, readOn, lang),
      ].join(' — '),
    ),
  );
  const amount = raisedText([companyFacts], civilDay(visit.ctx.now()), lang);
  const cited = raised.stated ? [raised.stated, ...raised.facts] : raised.facts;
  const roundSources = [...new Set(cited.map((one) => one.source.publisher))];
  return [
    heading(2, actor.name),
    ...said(standText(mission, { key: actor.slug, siren: actor.siren }, lang)),
    ...withFallback(actor.summary, lang),
    facts([
      [w.kind, [kindOf(actor).name[lang], actor.commune].filter(Boolean).join(', ')],
      [
        w.domains,
        sectorsOf(actor)
          .map((one) => one.name[lang])
          .join(', '),
      ],
      [w.cohorts, cohorts.map((one) => one.title[lang]).join(', ')],
      [w.raised, cited.length > 0 ? `${amount} — ${roundSources.join(', ')}` : null],
      [w.until, actor.activeUntil && formatPartialDate(actor.activeUntil, lang)],
      [w.website, actor.website],
      [w.profile, visit.site.publicUrl + visit.href(`/acteurs/${actor.slug}`)],
      [w.source, readIn(actor.source.publisher, actor.source.consulted, lang)],
    ]),
    ...(items.length > 0 ? [{ kind: 'list', items } as const] : []),
  ];
}
