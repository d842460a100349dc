// The card that opens a team's home: the territory's figures and their change.
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { noneIfMemoryShort } from '#kit/base/memory-room.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { HomeCard } from '#kit/http/home-cards.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Task } from '#kit/http/workspace.ts';
import { CardRows } from '#kit/ui/record/card.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { TurboFrame } from '#kit/ui/turbo-frame.tsx';
import { type DirectoryMeasure, measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { picturePaths } from '#register/actors/model/pictures.rules.ts';
import { findingsPath } from '#register/observatory/findings/kept.rules.ts';
import { growthText } from '../profile/company-figures.rules.ts';
import { type CaseFigure, caseFigures } from './figures.component.ts';
import { companiesChange, jobsChange } from './figures.rules.ts';
import { caseWords } from './messages.ts';

/** Funds are set beside the year before without a rate, since a list seldom covers two years alike. */
function changeText({ key, year }: CaseFigure, measured: DirectoryMeasure, { lang }: Visit): string | null {
  const w = inLang(caseWords, lang);
  if (key === 'round') {
    const before = measured.funds.get(year - 1);
    return before ? w.against(formatShortAmount(before.cents, lang), year - 1) : null;
  }
  if (key === 'headcount') {
    const jobs = jobsChange(measured);
    return (
      jobs &&
      w.sameCompanies(growthText((jobs.after / jobs.before - 1) * 100, lang), jobs.year, jobs.companies)
    );
  }
  const { change, years } = companiesChange(measured, measured.day) ?? {};
  return change && years
    ? w.within((change > 0 ? '+' : '−') + formatNumber(Math.abs(change), lang), years)
    : null;
}

/** None until the directory has a company. */
export async function standingCards(visit: Visit): Promise<HomeCard[]> {
  const { ctx, lang, href } = visit;
  const w = inLang(caseWords, lang);
  const own = await caseFigures(ctx, lang);
  if (own.length === 0) return [];
  const measured = await measureTerritory(ctx, civilDay(ctx.now()));
  const figures = own.map((one) => ({
    label: one.label.charAt(0).toUpperCase() + one.label.slice(1),
    value: one.value,
    detail: <span class="standing-change">{changeText(one, measured, visit)}</span>,
    note: [one.coverage, one.caveat].filter(Boolean).join(', '),
    href: href(one.path),
  }));
  const links = [
    ['/acteurs/comparaison', w.comparison],
    [findingsPath, w.findings],
    ['/territoire', w.publicPage],
  ] as const;
  const body = (
    <div class="standing">
      <FigureRow label={w.standing} figures={figures} />
      <p class="row">
        {links.map(([path, label]) => (
          <a key={path} href={href(path)}>
            {label}
          </a>
        ))}
      </p>
    </div>
  );
  return [{ title: w.standing, link: { href: href(picturePaths.dashboard), label: w.allFigures }, body }];
}

/** A large directory takes seconds to read, so its figures and tasks come in a second request. Without scripts, a link asks for them. */
export async function largeDirectoryCard(visit: Visit, readTasks: () => Promise<Task[]>): Promise<HomeCard> {
  const { ctx, lang, href, url } = visit;
  const w = inLang(caseWords, lang);
  const id = `annuaire-${ctx.territory?.slug}`;
  const card = { title: w.standing, link: { href: href(picturePaths.dashboard), label: w.allFigures } };
  if (!url.searchParams.has('annuaire')) {
    const address = `${addressIn(lang, '/mon-espace')}?annuaire=oui`;
    const link = <a href={`${address}#${id}`}>{w.showStanding}</a>;
    return {
      ...card,
      body: (
        <TurboFrame id={id} src={address}>
          {link}
        </TurboFrame>
      ),
    };
  }
  const rows = (await readTasks()).map(({ path, label }) => ({ text: label[lang], href: href(path) }));
  const [figures] = await noneIfMemoryShort(standingCards(visit));
  const body = (
    <TurboFrame id={id}>
      {figures?.body}
      <CardRows rows={rows} />
    </TurboFrame>
  );
  return { ...card, body };
}
