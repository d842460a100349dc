import { cohortPath } from '#champions/public.ts';
import { inLang, untranslated } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { LabelMention, Visit } from '#kit/http/visit.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import type { LargeFigure } from '#register/parts.tsx';
import { type Mission, organiserName } from '../core/model.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { delegationWords } from '../missions/delegation.messages.ts';
import { funderLines } from '../missions/funded.component.tsx';
import { all, facts, heading, said, withFallback } from './blocks.component.ts';
import { territoryBlocks } from './figures.component.ts';
import type { NetworkPress } from './network.component.ts';
import { everyPortrait } from './portraits.component.ts';
import type { PressFacts } from './queries.ts';

/** What the page and the PDF both show. */
export interface PressKit {
  readonly visit: Visit;
  readonly known: PressFacts;
  readonly network: NetworkPress;
  readonly territoryName: string | undefined;
  readonly label: LabelMention | null | undefined;
  readonly figures: readonly LargeFigure[];
  readonly recent: Mission | null;
}

/** The team's paragraph, or else a sentence from the directory. */
export function territoryIntroduction({
  visit: { lang },
  known,
  network,
  territoryName,
  label,
}: PressKit): PdfBlock[] {
  const { settings, measured } = known;
  const own = withFallback({ fr: settings.introFr || null, en: settings.introEn || null }, lang);
  const count = measured.companies.length;
  const usual =
    territoryName && count > 0 && !network.figures ? all.usualIntro[lang](territoryName, count) : null;
  return [
    ...(own.length > 0 ? own : said(usual)),
    ...said(label ? `${label.text[lang]} ${label.url}` : null),
  ];
}

export function delegationName({ visit }: PressKit, mission: Mission): string {
  return delegationWords.ledBy[visit.lang](organiserName(mission) ?? visit.site.identity.name);
}

/** A mission's kit opens on the mission, and presents the territory after the companies. */
export function introductionBlocks(kit: PressKit): PdfBlock[] {
  const { lang } = kit.visit;
  const { mission } = kit.known;
  if (!mission) return territoryIntroduction(kit);
  return [
    ...(mission.standing === 'rehearsal' ? [{ kind: 'note', text: all.rehearsal[lang] } as const] : []),
    ...said(whereAndWhen(mission, lang)),
    ...(mission.intro ? said(mission.intro[lang], untranslated(mission.intro, lang)) : []),
    ...funderLines(mission, lang).flatMap((line) => said(line)),
  ];
}

export function companiesTitle({ visit: { lang }, known: { mission, cohort } }: PressKit): string {
  return (mission ? all.delegation : cohort ? all.companies : all.portraits)[lang];
}

/** How the companies were chosen. */
function choiceBlocks({ visit, known, network }: PressKit): PdfBlock[] {
  const w = inLang(all, visit.lang);
  const { mission, cohort, champions, portraits } = known;
  if (mission) return [];
  if (!cohort && network.companies.length > 0) return said(w.networkChosen);
  if (!cohort) return said(champions.length > 0 ? w.championsChosen : w.chosen);
  const shown = portraits.length + network.companies.length;
  return [
    ...said(
      w.ofCohort(shown, cohort.selected, cohort.owner.name, formatPartialDate(cohort.asOf, visit.lang)),
    ),
    facts([
      [cohort.callPath ? w.cohortCall : w.cohortRules, visit.site.publicUrl + visit.href(cohortPath(cohort))],
    ]),
  ];
}

/** Each company and each figure in full, with its source. */
export function sourceBlocks(kit: PressKit): PdfBlock[] {
  const { visit, known, network, territoryName } = kit;
  const w = inLang(all, visit.lang);
  const portraits = everyPortrait(visit, known, network);
  const figures = network.figures
    ? [
        heading(1, w.networkFigures),
        ...network.figures,
        facts([[w.source, visit.site.publicUrl + visit.href('/reseau')]]),
      ]
    : territoryBlocks(known, civilDay(visit.ctx.now()), visit.lang, territoryName);
  if (portraits.length === 0 && !known.cohort) return figures;
  return [heading(1, companiesTitle(kit)), ...choiceBlocks(kit), ...portraits, ...figures];
}
