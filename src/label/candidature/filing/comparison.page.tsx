import type { ComponentChildren, VNode } from 'preact';
import { targetText } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { may } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { SelectField } from '#kit/forms/fields.tsx';
import { untouched } from '#kit/http/form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { examinerPermissions, labelPermissions } from '../../core/permissions.ts';
import { WordDifference } from '../../core/word-difference.component.tsx';
import type { CallContent } from '../../model/call-content.rules.ts';
import { slotName } from '../../model/completeness.rules.ts';
import { type DepositCommitment, type Filled, frozenPart } from '../../model/deposit-content.rules.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { knownCandidature } from '../candidatures/access.page.ts';
import { findDeposit, listDeposits } from '../candidatures/deposits.queries.ts';
import { fileCrumbs, publicCrumbs } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { votesText } from '../commitments/resolution.component.tsx';
import { embedWords } from '../dossier/embeds/messages.ts';
import { FigureProof, figureText } from '../dossier/figures/figure.component.tsx';
import { DeclaredGovernance } from '../dossier/governance/governance.component.tsx';
import { modelWords } from '../letters/model/messages.ts';
import { langOf, textIn } from '../letters/model/rules.ts';
import { planBlockWords } from '../plan/block-words.rules.ts';
import { linesBeyond } from '../plan/lines.component.ts';
import {
  type Changed,
  type ComparedVersion,
  compareVersions,
  isSameVersion,
  type VersionDifference,
} from './compare-versions.rules.ts';
import { comparisonWords } from './messages.ts';
import { overviewWords } from './overview.messages.ts';
import { readFiling } from './queries.ts';

type VersionDifferencesProps = {
  readonly visit: Visit;
  readonly call: CallContent;
  readonly difference: VersionDifference;
};

/** Everything that differs, kind by kind; a kind where nothing does is not shown. */
export function VersionDifferences({ visit, call, difference }: VersionDifferencesProps) {
  const { lang } = visit;
  const w = inLang(comparisonWords, lang);
  const questions = call.criteria.flatMap((one) => one.questions);
  const { answers, figures, pieces, letters, commitments, governance, replies } = difference;
  return (
    <>
      <LabelDifference visit={visit} difference={difference} />
      <SummaryDifference visit={visit} difference={difference} />
      <OverviewDifference visit={visit} difference={difference} />
      <PlanDifference visit={visit} difference={difference} />
      <Kind name={fillingWords.questionnaire[lang]} id="questionnaire" count={replies.length}>
        {replies.map(({ where, was, now }, rank) => (
          <article key={rank}>
            <h3>{where[lang]}</h3>
            <Both
              visit={visit}
              change={{ key: where.fr, before: was, after: now }}
              say={(text) => <TypedText text={text[lang]} />}
            />
          </article>
        ))}
      </Kind>
      <Kind name={w.answers} id="answers" count={answers.length}>
        {answers.map((one) => (
          <article key={one.key}>
            <h3>{questions.find(({ key }) => key === one.key)?.ask[lang] ?? one.key}</h3>
            <WordDifference visit={visit} parts={one.words} />
            {(isReason(one.before) || isReason(one.after)) && (
              <Both visit={visit} change={one} say={(answer) => <Reason visit={visit} filled={answer} />} />
            )}
          </article>
        ))}
      </Kind>
      <Kind name={w.figures} id="figures" count={figures.length}>
        {figures.map((one) => (
          <article key={one.key}>
            <h3>{call.indicators.find(({ key }) => key === one.key)?.name[lang] ?? one.key}</h3>
            <Both
              visit={visit}
              change={one}
              say={(figure) =>
                'given' in figure ? (
                  <>
                    <strong>{figureText(figure.given, lang)}</strong>
                    <FigureProof visit={visit} figure={figure.given} />
                  </>
                ) : (
                  <Reason visit={visit} filled={figure} />
                )
              }
            />
          </article>
        ))}
      </Kind>
      <Kind name={w.pieces} id="pieces" count={pieces.length}>
        {pieces.map((one) => (
          <article key={one.key}>
            <h3>{slotName(call, one.key)[lang]}</h3>
            <Both
              visit={visit}
              change={one}
              say={(piece) =>
                'given' in piece ? (
                  piece.given.map((each) => (
                    <Hashed key={each.id} name={each.filename} sha256={each.sha256} />
                  ))
                ) : (
                  <Reason visit={visit} filled={piece} />
                )
              }
            />
          </article>
        ))}
      </Kind>
      <Kind name={w.letters} id="letters" count={letters.length}>
        {letters.map((one) => (
          <article key={one.key}>
            <h3>{(one.after ?? one.before)?.structure}</h3>
            <Both
              visit={visit}
              change={one}
              say={({ version, sha256 }) => <Hashed name={w.letterVersion(version)} sha256={sha256} />}
            />
          </article>
        ))}
      </Kind>
      <Kind name={w.commitments} id="commitments" count={commitments.length}>
        {commitments.map((one) => (
          <article key={one.key}>
            <h3>{(one.after ?? one.before)?.wording.fr}</h3>
            <Both visit={visit} change={one} say={(commitment) => commitmentTerms(commitment, lang)} />
          </article>
        ))}
      </Kind>
      <Kind name={embedWords.cover[lang]} id="cover" count={difference.covers.length}>
        {difference.covers.map((one) => (
          <Both
            key={one.key}
            visit={visit}
            change={one}
            say={({ alt, credit, sha256 }) => (
              <Hashed name={`${alt[lang]} ${credit ?? ''}`} sha256={sha256} />
            )}
          />
        ))}
      </Kind>
      <Kind name={w.governance} id="governance" count={governance === null ? 0 : 1}>
        {governance && (
          <Both
            visit={visit}
            change={governance}
            say={(content) => <DeclaredGovernance visit={visit} content={content} />}
          />
        )}
      </Kind>
    </>
  );
}

function commitmentTerms(
  { owner, amountCents, due, target, votes }: DepositCommitment,
  lang: Visit['lang'],
): string {
  return (
    `${owner}, ${formatAmount(amountCents === null ? null : BigInt(amountCents), lang)}, ${formatPartialDate(due, lang)}` +
    (target ? `. ${targetText(target, lang)}` : '') +
    (votes ? `. ${votesText(votes, lang)}` : '')
  );
}

function LabelDifference({ visit, difference }: Omit<VersionDifferencesProps, 'call'>): VNode {
  const { lang } = visit;
  return (
    <Kind name={labelRequestWords.asked[lang]} id="label" count={difference.labels.length}>
      {difference.labels.map((one) => (
        <Both key={one.key} visit={visit} change={one} say={({ name }) => name[lang]} />
      ))}
    </Kind>
  );
}

function SummaryDifference({ visit, difference }: Omit<VersionDifferencesProps, 'call'>): VNode {
  const { lang } = visit;
  return (
    <Kind name={modelWords.summary[lang]} id="summary" count={difference.summaries.length}>
      {difference.summaries.map((one) => (
        <Both
          key={one.key}
          visit={visit}
          change={one}
          say={(text) => <TypedText text={textIn(text, lang)} lang={langOf(text, lang)} />}
        />
      ))}
    </Kind>
  );
}

function OverviewDifference({ visit, difference }: Omit<VersionDifferencesProps, 'call'>): VNode {
  const { lang } = visit;
  return (
    <Kind name={overviewWords.title[lang]} id="overview" count={difference.overviews.length}>
      {difference.overviews.map((one) => (
        <Both key={one.key} visit={visit} change={one} say={(text) => <TypedText text={text[lang]} />} />
      ))}
    </Kind>
  );
}

function PlanDifference({ visit, difference }: Omit<VersionDifferencesProps, 'call'>): VNode {
  const { lang } = visit;
  const text = (plan: Plan | null, other: Plan | null): string | null =>
    linesBeyond(plan, other, lang)
      .map((line) => `${line.name} – ${line.text}`)
      .join('\n') || null;
  return (
    <Kind name={planBlockWords.plan[lang]} id="plan" count={difference.plans.length}>
      {difference.plans.map(({ key, before, after }) => (
        <Both
          key={key}
          visit={visit}
          change={{ key, before: text(before, after), after: text(after, before) }}
          say={(lines) => <TypedText text={lines} />}
        />
      ))}
    </Kind>
  );
}

type KindProps = {
  readonly name: string;
  readonly id: string;
  readonly count: number;
  readonly children: ComponentChildren;
};

function Kind({ name, id, count, children }: KindProps) {
  if (count === 0) return null;
  return (
    <section aria-labelledby={`changed-${id}`}>
      <h2 id={`changed-${id}`}>
        {name} ({count})
      </h2>
      {children}
    </section>
  );
}

type BothProps<T> = {
  readonly visit: Visit;
  readonly change: Changed<T>;
  readonly say: (value: T) => ComponentChildren;
};

/** Before and after, each under its word. */
function Both<T>({ visit, change, say }: BothProps<T>) {
  const w = inLang(comparisonWords, visit.lang);
  return (
    <dl class="facts">
      {(['before', 'after'] as const).map((side) => {
        const value = change[side];
        return (
          <Fact key={side} term={w[side]}>
            {value === null ? <span class="muted">{w.absent}</span> : say(value)}
          </Fact>
        );
      })}
    </dl>
  );
}

function Hashed({ name, sha256 }: { readonly name: string; readonly sha256: string }) {
  return (
    <p>
      {name}
      <br />
      <code class="hash">sha256:{sha256}</code>
    </p>
  );
}

function isReason(filled: Filled<unknown> | null): boolean {
  return filled !== null && !('given' in filled) && !('blank' in filled && filled.blank === '');
}

/** Why there is nothing; a text that is there is shown by its words. */
function Reason({ visit, filled }: { readonly visit: Visit; readonly filled: Filled<unknown> }) {
  const w = inLang(comparisonWords, visit.lang);
  if ('given' in filled) return <>…</>;
  const said = 'waived' in filled ? filled.waived[visit.lang] : filled.blank || w.noReason;
  return (
    <>
      {'waived' in filled ? w.waived : w.blank} {said}
    </>
  );
}

/** In an address, the draft as it is now. */
const draftWord = 'brouillon';

/**
 * GET /candidatures/:slug/depots/comparaison?de=1&a=2 (or a=brouillon): what changed. The team compares everything; those who examine
 * compare filed versions only, and for them the draft is not there.
 */
export const showComparison: Screen = async (visit) => {
  const { ctx, lang, viewer, url } = visit;
  const w = inLang(comparisonWords, lang);
  const candidature = await knownCandidature(visit);
  const { slug, title, call, id } = candidature;
  const ours = may(viewer, labelPermissions, 'candidature.edit', candidature.organisationId);
  if (!ours && !may(viewer, examinerPermissions, 'deposit.read')) throw new Stop('NOT_FOUND');
  const filed = (await listDeposits(ctx, id)).map((one) => String(one.number));
  // A draft that was never filed has no address for those who examine.
  if (!ours && filed.length === 0) throw new Stop('NOT_FOUND');
  const versions = ours ? [...filed, draftWord] : filed;
  const from = url.searchParams.get('de') ?? versions.at(-2);
  const to = url.searchParams.get('a') ?? versions.at(-1);
  if ([from, to].some((one) => one !== undefined && !versions.includes(one))) throw new Stop('NOT_FOUND');
  const difference =
    from === undefined || to === undefined
      ? null
      : compareVersions(await versionOf(visit, candidature, from), await versionOf(visit, candidature, to));
  const nameOf = (one: string) => (one === draftWord ? w.draft : w.version(Number(one)));
  return page(visit, {
    title: w.title,
    crumbs: ours ? fileCrumbs(lang, slug, title) : publicCrumbs(lang, slug, title),
    heading: {
      kicker: title[lang],
      lead: from !== undefined && to !== undefined && w.fromTo(nameOf(from), nameOf(to)),
    },
    body: (
      <>
        {versions.length > 1 && (
          <Choice
            visit={visit}
            slug={slug}
            versions={versions.map((value) => ({ value, label: nameOf(value) }))}
            chosen={{ de: from ?? '', a: to ?? '' }}
          />
        )}
        {difference === null && <p>{w.one}</p>}
        {difference !== null && isSameVersion(difference) && <p>{w.same}</p>}
        {difference !== null && !isSameVersion(difference) && (
          <>
            <p class="muted">{w.legend}</p>
            <VersionDifferences visit={visit} call={call.content} difference={difference} />
          </>
        )}
      </>
    ),
  });
};

async function versionOf(
  { ctx }: Visit,
  candidature: Candidature,
  version: string,
): Promise<ComparedVersion> {
  if (version !== draftWord) return found(await findDeposit(ctx, candidature.id, Number(version))).content;
  const { toFreeze } = await readFiling(ctx, candidature);
  return { ...frozenPart(toFreeze), ...(toFreeze.summary && { summary: toFreeze.summary }) };
}

type ChoiceProps = {
  readonly visit: Visit;
  readonly slug: string;
  readonly versions: readonly { readonly value: string; readonly label: string }[];
  readonly chosen: { readonly de: string; readonly a: string };
};

function Choice({ visit, slug, versions, chosen }: ChoiceProps) {
  const w = inLang(comparisonWords, visit.lang);
  const shared = { state: untouched, sentences: {}, choices: versions, width: 'medium' } as const;
  return (
    <form class="form no-print" method="get" action={visit.href(`/candidatures/${slug}/depots/comparaison`)}>
      <SelectField {...shared} name="de" label={w.from} value={chosen.de} />
      <SelectField {...shared} name="a" label={w.to} value={chosen.a} />
      <div class="form-actions">
        <button type="submit" class="button" data-kind="secondary">
          {w.show}
        </button>
      </div>
    </form>
  );
}
