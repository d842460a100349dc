import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { mayInvite } from '#people/public.ts';
import { actorFieldNames } from '../actors/fields.messages.ts';
import { contentText } from '../actors/values.component.tsx';
import { shownInstead } from '../actors/values.queries.ts';
import { addsUp } from '../actors/values.rules.ts';
import { ActorLink } from '../core/actor-link.component.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { territoryUrl } from '../core/territory.page.ts';
import { websiteStanding } from '../core/website.rules.ts';
import { isDenial, type ValueContent } from '../model/actor-fields.rules.ts';
import { claimantWords } from './claimants.messages.ts';
import { claimantsPath } from './claimants.page.tsx';
import { type AnswerRefusal, answerCorrection, undoCorrection } from './corrections.actions.ts';
import { correctionKindWords, correctionWords } from './corrections.messages.ts';
import {
  type Answerable,
  answerable,
  answerName,
  type CorrectionFound,
  type CorrectionLine,
  changeAnswered,
  findCorrection,
  listCorrections,
} from './corrections.queries.ts';
import { looksLikePerson } from './corrections.rules.ts';

export const correctionsPath = '/acteurs/corrections';

/** GET /acteurs/corrections: what actors asked, those that wait first. */
export const showCorrections: Screen = async (visit) => {
  const w = inLang(correctionWords, visit.lang);
  const lines = await listCorrections(visit.ctx);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: directoryCrumbs(visit.lang),
    actions: [{ path: claimantsPath, label: claimantWords.title[visit.lang] }],
    body:
      lines.length === 0 ? (
        <div class="empty">
          <h2>{w.emptyTitle}</h2>
          <p>{w.emptyWhy}</p>
        </div>
      ) : (
        <CorrectionTable visit={visit} lines={lines} />
      ),
  });
};

const tones = { waiting: 'todo', answered: 'success', undone: undefined } as const;

function CorrectionTable({ visit, lines }: { visit: Visit; lines: readonly CorrectionLine[] }) {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  const states = { waiting: w.waitingState, answered: w.answered, undone: w.undone };
  return (
    <DataTable
      id="corrections"
      caption={w.caption}
      dense
      rows={lines}
      columns={[
        {
          head: w.colActor,
          cell: (one) => (
            <a href={visit.href(`${correctionsPath}/${one.id}`)}>
              <bdi>{one.name}</bdi>
            </a>
          ),
        },
        { head: w.colKind, cell: (one) => correctionKindWords[one.kind][lang] },
        { head: w.colAt, cell: (one) => formatDay(one.at, lang) },
        { head: w.colProof, cell: (one) => w[one.proof] },
        {
          head: w.colState,
          cell: (one) => (
            <span class="badge" data-tone={tones[one.state]}>
              {states[one.state]}
            </span>
          ),
        },
      ]}
    />
  );
}

type AnswersProps = { readonly visit: Visit; readonly asked: CorrectionFound };

/** What one answer is about, in words: the name of the field, or the whole. */
function subjectOf({ visit, asked }: AnswersProps, of: Answerable): string {
  const change = changeAnswered(asked, of);
  return (change === undefined ? correctionKindWords[asked.kind] : actorFieldNames[change.field])[visit.lang];
}

/** For each field, what was shown, what is asked, accepted or refused, and why. */
function answerQuestions(visit: Visit, asked: CorrectionFound): Question[] {
  const w = inLang(correctionWords, visit.lang);
  const choices = choicesOf({ accepted: w.accept, refused: w.refuse });
  const answers = answerable(asked).map(
    (of): Question => ({
      kind: 'group',
      name: answerName(of),
      label: subjectOf({ visit, asked }, of),
      questions: [
        {
          kind: 'note',
          name: 'asked',
          label: w.after,
          content: <Asked visit={visit} asked={asked} of={of} />,
        },
        { kind: 'radio', name: `answer-${answerName(of)}`, label: w.decision, choices },
        { kind: 'long', name: `reason-${answerName(of)}`, label: w.why, hint: w.whyHint, lines: 2 },
      ],
    }),
  );
  if (asked.kind !== 'corrects') return answers;
  return [...answers, { kind: 'tick', name: 'show', value: 'chosen', label: w.show }];
}

function Asked({ visit, asked, of }: AnswersProps & { of: Answerable }) {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  const change = changeAnswered(asked, of);
  if (change === undefined) return <p>{asked.kind === 'confirms' ? w.confirms : w.withdraws}</p>;
  const { before, after } = change;
  const denies = typeof after !== 'string' && isDenial(after);
  const isName = change.field === 'name' || change.field === 'other_names';
  return (
    <dl class="facts">
      <Fact term={w.before}>
        {before !== null ? (
          <bdi>{contentText(change.field, before, lang)}</bdi>
        ) : (
          <span class="muted">{addsUp(change.field) ? w.addition : w.unknown}</span>
        )}
      </Fact>
      <Fact term={w.after}>
        <bdi>{contentText(change.field, after, lang)}</bdi>{' '}
        {isName && typeof after === 'string' && looksLikePerson(after) && (
          <span class="badge" data-tone="warning">
            {w.looksLikePerson}
          </span>
        )}
        {denies && (
          <p class="field-hint">
            {addsUp(change.field) ? w.denialOfOne : w.denialAsked}{' '}
            {change.field === 'siren' && w.denialOfSiren}
          </p>
        )}
      </Fact>
    </dl>
  );
}

/** What the profile shows instead of a value accepted, by the id of that value. */
type Instead = ReadonlyMap<string, ValueContent>;

/** What was answered, and where the values can be seen side by side. */
export function AnswersGiven({ visit, asked, instead }: AnswersProps & { instead: Instead }) {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  return (
    <ul class="stack" data-gap="small">
      {asked.answers.map((one) => {
        const change = changeAnswered(asked, one);
        return (
          <li key={answerName(one)}>
            <strong>{subjectOf({ visit, asked }, one)}</strong>{' '}
            {change !== undefined && <bdi>{contentText(change.field, change.after, lang)}</bdi>}{' '}
            <span class="badge" data-tone={one.answer === 'accepted' ? 'success' : undefined}>
              {one.answer === 'accepted' ? w.accepted : w.refused}
            </span>{' '}
            {one.reason !== '' && <bdi>{one.reason}</bdi>}{' '}
            {one.valueId !== null && change !== undefined && instead.has(one.valueId) && (
              <bdi>{w.instead(contentText(change.field, instead.get(one.valueId) ?? '', lang))} </bdi>
            )}
            {one.valueId !== null && asked.listed === 'listed' && (
              <a href={visit.href(`/acteurs/${asked.slug}/valeurs#${one.field}`)}>
                {w.choose}
                <span class="visually-hidden"> ({subjectOf({ visit, asked }, one)})</span>
              </a>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** The answers, all sent at once. */
export const answersForm: DeclaredForm<CorrectionFound> = declareForm<
  CorrectionFound,
  Exclude<AnswerRefusal['code'], 'ALREADY_DONE'>,
  null
>({
  load: async ({ ctx, params }) => found(await findCorrection(ctx, params['id'] ?? '')),
  form: (visit, asked) => ({
    path: `${correctionsPath}/${asked.id}`,
    questions: answerQuestions(visit, asked),
    button: correctionWords.send[visit.lang],
  }),
  act: (visit, { id }, { form, once }) =>
    answerCorrection(visit.ctx, visit.viewer, {
      id,
      answerOf: (field) => form.text(`answer-${field}`),
      reasonOf: (field) => form.text(`reason-${field}`),
      shown: form.text('show') === 'chosen' ? 'chosen' : 'by rule',
      profileHref: (slug) => `${territoryUrl(visit)}/acteurs/${slug}`,
      once,
    }),
  refusals: correctionWords,
  back: (_, { id }) => `${correctionsPath}/${id}`,
});

/** Undoes what was accepted. Having nothing to undo is no error. */
export const correctionUndo: DeclaredForm<{ readonly id: string }> = declareForm({
  load: ({ params: { id = '' } }: Visit) => ({ id }),
  form: ({ lang }, { id }) => ({
    path: `${correctionsPath}/${id}/annulation`,
    intro: correctionWords.undoHint[lang],
    button: { label: correctionWords.undo[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, viewer }, { id }, { once }) => ok(await undoCorrection(ctx, viewer, { id, once })),
  refusals: {},
  back: (_, { id }) => `${correctionsPath}/${id}`,
});

/** GET /acteurs/corrections/:id: what an actor asks, old beside new, to be answered field by field. */
export async function showCorrectionAsked(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  const asked = found(await findCorrection(visit.ctx, visit.params['id'] ?? ''));
  const entered = asked.answers.flatMap(({ valueId, ...of }) => {
    const change = changeAnswered(asked, of);
    return valueId === null || change === undefined || asked.undoneAt !== null
      ? []
      : [{ actorId: asked.actorId, field: change.field, valueId }];
  });
  const instead = await shownInstead(visit.ctx.db, entered);
  const email =
    asked.email === null || (await mayInvite(visit, asked.email.toLowerCase()))
      ? asked.email
      : w.hiddenInDemo;
  return page(visit, {
    title: w.oneTitle(asked.name),
    heading: {},
    crumbs: [...directoryCrumbs(lang), { path: correctionsPath, label: w.title }],
    body: (
      <>
        <Facts visit={visit} asked={{ ...asked, email }} />
        {asked.answers.length === 0 && visit.site.mail === 'none' && (
          <Notice kind="warning" text={w.noMail} />
        )}
        {asked.answers.length === 0 ? (
          <answersForm.Form visit={visit} thing={asked} />
        ) : (
          <>
            <AnswersGiven visit={visit} asked={asked} instead={instead} />
            <Undo visit={visit} asked={asked} />
          </>
        )}
      </>
    ),
  });
}

type CorrectionProps = { visit: Visit; asked: CorrectionFound };

function Facts({ visit, asked }: CorrectionProps) {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  const unchecked = asked.website !== null && websiteStanding(asked.website) === 'unchecked';
  return (
    <dl class="facts">
      <Fact term={w.colActor}>
        <ActorLink visit={visit} actor={asked} />
      </Fact>
      <Fact term={w.received}>{formatDay(asked.at, lang)}</Fact>
      <Fact term={w.from}>{asked.email === null ? <em>{w.erased}</em> : <bdi>{asked.email}</bdi>}</Fact>
      <Fact term={w.proof}>
        {asked.proof === 'own_domain' ? w.proofOwn : w.proofNone}
        {asked.askedFor !== null && (
          <>
            {' '}
            <bdi>{w.askedFor(asked.askedFor)}</bdi>
          </>
        )}
        {asked.proof === 'own_domain' && unchecked && (
          <>
            {' '}
            <strong>{w.proofUnchecked}</strong>
          </>
        )}
      </Fact>
      <Fact term={w.reason}>
        {asked.reason === '' ? <span class="muted">{w.noReason}</span> : <bdi>{asked.reason}</bdi>}
      </Fact>
    </dl>
  );
}

function Undo({ visit, asked }: CorrectionProps) {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  if (asked.undoneAt !== null) return <p>{w.undoneOn(formatDay(asked.undoneAt, lang))}</p>;
  if (!asked.answers.some((one) => one.answer === 'accepted')) return null;
  return <correctionUndo.Form visit={visit} thing={asked} />;
}
