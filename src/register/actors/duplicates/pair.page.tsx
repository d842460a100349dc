import { Mark, MarksKey } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { actorFieldNames } from '../actors/fields.messages.ts';
import { survivorOf } from '../actors/lookup.queries.ts';
import { becauseText, contentText } from '../actors/values.component.tsx';
import { type FieldTold, shownOf } from '../actors/values.queries.ts';
import { ActorLink } from '../core/actor-link.component.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { profileWords } from '../core/profile.messages.ts';
import { RelationGroups } from '../links/lists.component.tsx';
import { type ActorField, actorFields } from '../model/actor-fields.rules.ts';
import { SourceLink } from '../sources/citation.component.tsx';
import { readMergeNewcomers } from './access.queries.ts';
import {
  type AccessAsSent,
  type MergeForm,
  mergeFormWith,
  PairForms,
  purchaseForm,
  slugsOf,
  verdictForm,
} from './forms.page.tsx';
import { doublesPath } from './list.page.tsx';
import { mergeActWords } from './merge.messages.ts';
import { mergeWords } from './messages.ts';
import { type PairTold, tellPair } from './pairs.queries.ts';
import { CertaintyBadge, DuplicateReasons } from './reasons.component.tsx';
import { hidingWarnings } from './stricter.page.ts';

type PairTableProps = { visit: Visit; pair: PairTold };

/** Every fact of two profiles side by side with its sources and marks, which differ, and what the merged profile would show. */
export function PairTable({ visit, pair }: PairTableProps) {
  const w = inLang(mergeWords, visit.lang);
  const [a, b] = pair.sides;
  const known = actorFields.filter((field) =>
    pair.sides.some((side) => side.merged.some((one) => one.field === field)),
  );
  return (
    <section class="table-scroll" aria-labelledby="pair-facts" tabindex={0}>
      <table class="table" data-density="dense" data-narrow="cards">
        <caption id="pair-facts">{w.factsCaption}</caption>
        <thead>
          <tr>
            <th scope="col">{w.fact}</th>
            {[a, b].map(({ profile: { actor } }) => (
              <th key={actor.slug} scope="col">
                <ActorLink visit={visit} actor={actor} />
              </th>
            ))}
            <th scope="col">{w.merged}</th>
          </tr>
        </thead>
        <tbody>
          {known.map((field) => (
            <FactLine key={field} visit={visit} pair={pair} field={field} />
          ))}
        </tbody>
      </table>
    </section>
  );
}

function FactLine({ visit, pair, field }: PairTableProps & { field: ActorField }) {
  const { lang } = visit;
  const w = inLang(mergeWords, lang);
  const [a, b] = pair.sides;
  const toldBy = (told: readonly FieldTold[]) => told.find((one) => one.field === field);
  const texts = [toldBy(a.told), toldBy(b.told)].map((told) => shownText(told, visit));
  const standing =
    texts[0] === texts[1]
      ? texts[0] === null
        ? w.neither
        : w.same
      : texts.includes(null)
        ? w.oneSide
        : w.differs;
  return (
    <tr>
      <th scope="row">
        {actorFieldNames[field][lang]}{' '}
        <span class="badge" data-tone={standing === w.differs ? 'warning' : undefined}>
          {standing}
        </span>
      </th>
      {[a, b].map((side) => (
        <td key={side.profile.actor.slug} data-label={side.profile.actor.name} data-flow="text">
          <ToldSide visit={visit} told={toldBy(side.told)} />
        </td>
      ))}
      <td data-label={w.merged} data-flow="text">
        <MergedCell visit={visit} pair={pair} field={field} />
      </td>
    </tr>
  );
}

/** What a profile shows of a field, as one text; null where it is not known. */
export function shownText(told: FieldTold | undefined, { lang }: Visit): string | null {
  const values = told === undefined ? [] : shownOf(told);
  if (values.length === 0) return null;
  return values.map((one) => contentText(one.field, one.content, lang)).join(', ');
}

function ToldSide({ visit, told }: { visit: Visit; told: FieldTold | undefined }) {
  const { lang } = visit;
  if (told === undefined) return <span class="unknown">{inLang(mergeWords, lang).unknown}</span>;
  return (
    <ul>
      {told.values.map((value) => (
        <li key={value.id}>
          {value.id === told.shownId || (told.because === 'adds_up' && !told.hidden.has(value)) ? (
            <strong>
              <bdi>{contentText(value.field, value.content, lang)}</bdi>
            </strong>
          ) : (
            <bdi>{contentText(value.field, value.content, lang)}</bdi>
          )}{' '}
          <Mark visit={{ lang }} mark={value.mark} />{' '}
          <small class="muted">
            <SourceLink source={value.source} lang="fr" title={value.source.title}>
              {value.source.publisher}
            </SourceLink>
            , {formatPartialDate(value.readOn, lang)}
          </small>
        </li>
      ))}
    </ul>
  );
}

/** The same whichever is kept, said once; else for each. */
function MergedCell({ visit, pair, field }: PairTableProps & { field: ActorField }) {
  const w = inLang(mergeWords, visit.lang);
  const acts = inLang(mergeActWords, visit.lang);
  const told = pair.sides.map((side) => side.merged.find((one) => one.field === field));
  const texts = told.map((one) => shownText(one, visit) ?? w.unknown);
  const ways = texts[0] === texts[1] ? [null] : pair.sides;
  return (
    <>
      {ways.map((side, rank) => (
        <p key={side === null ? '' : side.profile.actor.slug}>
          <strong>
            <bdi>{texts[rank]}</bdi>
          </strong>{' '}
          <small class="muted">
            {side !== null && `${acts.keeping(side.profile.actor.name)}. `}
            {told[rank] !== undefined && becauseText(told[rank], visit)}
          </small>
        </p>
      ))}
    </>
  );
}

/** More links than this are folded: the decision comes after them. */
const foldedAbove = 12;

/** What merging each of these pairs of slugs would do to the records of a later feature. */
export type MergeWarnings = (visit: Visit, pairs: readonly (readonly string[])[]) => Promise<string[]>;

/** /acteurs/doublons/:a/:b: two profiles side by side, why they may be one, and what they would be merged. */
export function pairScreens(
  warnings: MergeWarnings,
  accessAsSent: AccessAsSent,
): Record<'show' | 'postMerge' | 'postVerdict', Screen> {
  const mergeForm = mergeFormWith(accessAsSent);
  const drawPair: Screen = (visit) => draw(visit, warnings, mergeForm);
  return {
    show: async (visit) => (await redirectIfMerged(visit)) ?? drawPair(visit),
    postMerge: mergeForm.postOn(drawPair),
    postVerdict: byField('verdict', {
      purchase: purchaseForm.postOn(drawPair),
      '': verdictForm.postOn(drawPair),
    }),
  };
}

async function redirectIfMerged(visit: Visit): Promise<Response | null> {
  const [a, b] = slugsOf(visit);
  const [into, intoB] = [await survivorOf(visit.ctx, a), await survivorOf(visit.ctx, b)];
  const [left, right] = [into ?? a, intoB ?? b];
  // Merged since: the page of the one that stands says it.
  if (left === right && left !== '') return redirect(visit, `/acteurs/${left}?de=${into === null ? b : a}`);
  if (into !== null || intoB !== null) return redirect(visit, `${doublesPath}/${left}/${right}`);
  return null;
}

async function draw(visit: Visit, warnings: MergeWarnings, mergeForm: MergeForm): Promise<Response> {
  const { lang } = visit;
  const w = inLang(mergeWords, lang);
  const pair = await tellPair(visit.ctx, slugsOf(visit));
  const crumbs = [
    ...directoryCrumbs(visit.lang),
    { path: '/territoire/a-traiter?origine=doublons', label: w.title },
  ];
  // Refused because one of them has gone: there is nothing to compare any more, and the reason is still told.
  if (pair === null && hasRefusedForm(visit))
    return page(visit, { title: w.pairTitle, heading: {}, crumbs, body: null });
  const told = found(pair);
  const [a, b] = told.sides.map((side) => side.profile.actor.name);
  return page(visit, {
    title: w.pairTitle,
    heading: { lead: <bdi>{w.pairNamed(a ?? '', b ?? '')}</bdi> },
    crumbs,
    body: (
      <>
        <PairStanding visit={visit} pair={told} />
        <p>{w.pairLead}</p>
        <PairTable visit={visit} pair={told} />
        <PairLinks visit={visit} pair={told} />
        <PairForms
          mergeForm={mergeForm}
          newcomers={await readMergeNewcomers(visit.ctx, slugsOf(visit))}
          visit={visit}
          pair={told}
          warnings={[
            ...(await warnings(visit, [slugsOf(visit)])),
            ...(await hidingWarnings(visit, [slugsOf(visit)])),
          ]}
        />
        <section class="stack" aria-labelledby="marks">
          <h2 id="marks">{inLang(profileWords, lang).marks}</h2>
          <MarksKey visit={visit} />
        </section>
      </>
    ),
  });
}

/** What was said of the pair, then why it is proposed. */
function PairStanding({ visit, pair }: { visit: Visit; pair: PairTold }) {
  const { lang } = visit;
  const w = inLang(mergeWords, lang);
  const acts = inLang(mergeActWords, lang);
  const day = pair.saidAt === null ? '' : formatDay(pair.saidAt, lang);
  return (
    <>
      {pair.verdict !== 'open' && (
        <Notice kind="info" text={pair.verdict === 'apart' ? acts.isApart(day) : acts.isLater(day)} />
      )}
      <section class="stack" aria-labelledby="why">
        <h2 id="why">{w.why}</h2>
        {pair.found === null ? (
          <p>{w.notProposed}</p>
        ) : (
          <>
            <p>
              <CertaintyBadge visit={visit} pair={pair.found} />
            </p>
            <DuplicateReasons visit={visit} reasons={pair.found.reasons} />
          </>
        )}
      </section>
    </>
  );
}

function PairLinks({ visit, pair }: { visit: Visit; pair: PairTold }) {
  const w = inLang(mergeWords, visit.lang);
  const { count, same, between } = pair.links;
  return (
    <section class="stack" aria-labelledby="links">
      <h2 id="links">{w.linksTitle}</h2>
      <p>{w.linksMerged(count, same, between)}</p>
      <div class="columns">
        {pair.sides.map(({ profile: { actor, relations }, imports }) => (
          <section key={actor.slug} class="panel" aria-labelledby={`links-${actor.slug}`}>
            <h3 id={`links-${actor.slug}`}>{w.linksOf(actor.name)}</h3>
            {relations.length > foldedAbove ? (
              <details>
                <summary>{w.allLinks(relations.length)}</summary>
                <RelationGroups visit={visit} slug={actor.slug} relations={relations} />
              </details>
            ) : (
              <RelationGroups visit={visit} slug={actor.slug} relations={relations} />
            )}
            <p class="muted">
              {w.importsTitle}
              {visit.lang === 'fr' ? ' : ' : ': '}
              {imports.length === 0 ? w.noImport : imports.map((one) => w.importNumber(one)).join(', ')}
            </p>
          </section>
        ))}
      </div>
    </section>
  );
}
