import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { defaultAxes, type PageContent } from '#site/public.ts';
import { Cards, RecordLink } from '../core/cards.component.tsx';
import { shownFigures } from '../core/figure.rules.ts';
import { inPeriod, programmePath } from '../core/period.rules.ts';
import { Definitions, pagePeriod, Tools } from '../core/tools.component.tsx';
import { figuresText } from '../core/wording.component.ts';
import { programmeWords } from './messages.ts';
import { readProgrammeResults } from './queries.ts';
import { allFigures, type ProgrammeResults } from './rules.ts';
import { Territories, TerritoryMap, TerritoryResults } from './territories.component.tsx';

interface Props {
  readonly visit: Visit;
  readonly results: ProgrammeResults;
}

function Governance({ visit: { lang }, results: { governance } }: Props): VNode | null {
  if (governance.length === 0) return null;
  const w = inLang(programmeWords, lang);
  return (
    <section aria-labelledby="qui-fait-quoi">
      <h2 id="qui-fait-quoi">{w.governance}</h2>
      <ol class="result-chain">
        {governance.map(({ role, holders }) => (
          <li key={role}>
            <h3>{w.roles[role]}</h3>
            {holders.map(({ name, details }) => (
              <p key={name}>
                <span lang="fr">{name}</span> <small>{details.map((one) => one[lang]).join(', ')}</small>
              </p>
            ))}
          </li>
        ))}
      </ol>
    </section>
  );
}

function OtherMoney({ visit, results: { outsideAxes } }: Props): VNode | null {
  const [first] = outsideAxes;
  if (!first?.value) return null;
  return (
    <p>
      <strong>{programmeWords.outsideAxes[visit.lang]}.</strong>{' '}
      <RecordLink visit={visit} href={first.href}>
        {figuresText(shownFigures(outsideAxes), visit.lang)}
      </RecordLink>
    </p>
  );
}

/** GET /programme?annee=2025: the results, among the parts that the office edits. */
export async function programmeLayout(
  visit: Visit,
  content: PageContent,
  parts: Readonly<Record<'head' | 'photo' | 'links' | 'sections', ComponentChildren>>,
): Promise<{ body: VNode; status: number }> {
  const w = inLang(programmeWords, visit.lang);
  const { period, status, fault } = pagePeriod(visit);
  const results = await readProgrammeResults(visit.ctx, period, content.axes ?? defaultAxes);
  const otherBooks = inPeriod(programmePath, {
    ...period,
    books: results.isRehearsal ? 'reels' : 'repetition',
  });
  const tools = (
    <Tools
      visit={visit}
      period={results.period}
      firstYear={results.firstYear}
      fileOf={(format) => inPeriod(`${programmePath}.${format}`, period)}
    />
  );
  const body = (
    <>
      <div class="result-head">{parts.head}</div>
      {fault}
      {!period.isCurrent && tools}
      <div class="result-opening">
        <Cards visit={visit} cards={results.axes} />
        <TerritoryMap visit={visit} results={results} />
      </div>
      <OtherMoney visit={visit} results={results} />
      <Territories visit={visit} results={results} />
      {period.isCurrent && tools}
      {parts.links}
      <TerritoryResults visit={visit} results={results} />
      <Governance visit={visit} results={results} />
      {parts.photo}
      {parts.sections}
      <Definitions visit={visit} figures={allFigures(results)} />
      {results.hasOtherBooks && (
        <p>
          <a href={visit.href(otherBooks)} rel="nofollow">
            {results.isRehearsal ? w.seeReal : w.seeRehearsal}
          </a>
        </p>
      )}
    </>
  );
  return { body, status };
}
