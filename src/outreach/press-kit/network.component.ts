// What the programme's press kit says of the network: its totals, and companies that other sites list.
import {
  type Cohort,
  leadingCompanies,
  membersOf,
  type NetworkCompany,
  networkCompanies,
} from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { domains, headlineOf, headlineText, headlineTypes, summaryIn } from '#register/public.ts';
import { words } from '../core/messages.ts';
import { pressWords } from '../missions/messages.ts';
import { type CohortChoice, portraitsMax } from './queries.ts';

export interface NetworkPress {
  /** Null in a territory's press kit. */
  readonly figures: readonly PdfBlock[] | null;
  readonly companies: readonly NetworkCompany[];
}

/** With the members that other sites list, which `findCohort` leaves out. */
export async function withEveryMember({ ctx }: Visit, cohort: Cohort): Promise<CohortChoice['cohort']> {
  return { ...cohort, members: (await membersOf(ctx, cohort)).filter((one) => one.status === 'listed') };
}

export async function readNetworkPress(
  { ctx, lang, site: { network } }: Visit,
  { isNational, isMission, choice }: { isNational: boolean; isMission: boolean; choice: CohortChoice | null },
): Promise<NetworkPress> {
  const figures = isNational && network ? await network.pressFigures(ctx, lang) : null;
  if (choice) {
    const ids = choice.members.flatMap((one) => (one.elsewhere ? one.actorId : []));
    return { figures, companies: [...(await networkCompanies(ctx, ids)).values()] };
  }
  if (!figures || !network || isMission) return { figures, companies: [] };
  return { figures, companies: await leadingCompanies(ctx, await network.siteIds(ctx), portraitsMax) };
}

export function networkPortrait({ ctx, lang, href }: Visit, company: NetworkCompany): PdfBlock[] {
  const w = inLang({ ...words, ...pressWords }, lang);
  const { name, pitch, commune, activeUntil, facts, source, url } = company;
  const summary = pitch && summaryIn({ summary: pitch }, lang);
  const figures = headlineTypes
    .map((type) => headlineText(headlineOf(facts, type, civilDay(ctx.now())), lang))
    .map(({ label, value, note }) => ({ label, value: value && note ? `${value} (${note})` : value }));
  const rows = [
    { label: w.town, value: commune },
    { label: w.domains, value: company.domains.map((code) => domains[code][lang]).join(', ') },
    ...figures,
    { label: w.until, value: activeUntil && formatPartialDate(activeUntil, lang) },
    { label: w.profile, value: href(url) },
    {
      label: w.source,
      value: worded(pressWords.read, { text: source.publisher, day: source.consulted }, lang),
    },
  ];
  return [
    { kind: 'heading', level: 2, text: name },
    ...(summary
      ? [
          {
            kind: 'paragraph',
            text: summary.text,
            lang: summary.lang === lang ? undefined : summary.lang,
          } as const,
        ]
      : []),
    { kind: 'facts', rows: rows.flatMap(({ label, value }) => (value ? { label, value } : [])) },
  ];
}
