import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ErrorSummary, sentenceOf, TextArea } from '#kit/forms/fields.tsx';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { redirect } from '#kit/http/answers.ts';
import { type FormState, untouched } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { mayInvite } from '#people/public.ts';
import { actorFieldNames } from '../actors/fields.messages.ts';
import { contentText } from '../actors/values.component.tsx';
import { shownInstead } from '../actors/values.queries.ts';
import { addsUp } from '../actors/values.rules.ts';
import { livingPage, onceOf } from '../core/layout.page.tsx';
import { territoryUrl } from '../core/territory.page.ts';
import { websiteStanding } from '../core/website.rules.ts';
import { isDenial, type ValueContent } from '../model/actor-fields.rules.ts';
import { claimantWords } from './claimants.messages.ts';
import { claimantsPath } from './claimants.page.tsx';
import { answerCorrection, undoCorrection } from './corrections.actions.ts';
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
  return livingPage(visit, {
    title: w.title,
    lead: w.lead,
    actions: <a href={visit.href(claimantsPath)}>{claimantWords.title[visit.lang]}</a>,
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
export function AnswerFields({ visit, asked, state }: AnswersProps & { state: FormState }) {
  return (
    <>
      {answerable(asked).map((of) => (
        <AnswerField key={answerName(of)} visit={visit} asked={asked} state={state} of={of} />
      ))}
    </>
  );
}

function AnswerField({ visit, asked, state, of }: AnswersProps & { state: FormState; of: Answerable }) {
  const w = inLang(correctionWords, visit.lang);
  const field = answerName(of);
  const name = `answer-${field}`;
  const fault = state.faults.find((one) => one.field === name);
  return (
    <fieldset class="field" data-state={fault ? 'error' : undefined}>
      <legend>{subjectOf({ visit, asked }, of)}</legend>
      <Asked visit={visit} asked={asked} of={of} />
      {fault && (
        <p class="field-error" id={`${name}-error`}>
          {sentenceOf(fault, w)}
        </p>
      )}
      {(['accepted', 'refused'] as const).map((answer, rank) => {
        const id = rank === 0 ? `f-${name}` : `f-${name}-${rank}`;
        return (
          <div key={answer} class="choice">
            <input
              type="radio"
              id={id}
              name={name}
              value={answer}
              checked={state.values[name] === answer}
              aria-describedby={fault ? `${name}-error` : undefined}
            />
            <label for={id}>{answer === 'accepted' ? w.accept : w.refuse}</label>
          </div>
        );
      })}
      <TextArea
        name={`reason-${field}`}
        label={w.why}
        hint={w.whyHint}
        rows={2}
        state={state}
        sentences={w}
      />
    </fieldset>
  );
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
      <div>
        <dt>{w.before}</dt>
        <dd>
          {before !== null ? (
            <bdi>{contentText(change.field, before, lang)}</bdi>
          ) : (
            <span class="muted">{addsUp(change.field) ? w.addition : w.unknown}</span>
          )}
        </dd>
      </div>
      <div>
        <dt>{w.after}</dt>
        <dd>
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
        </dd>
      </div>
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

/** GET /acteurs/corrections/:id: what an actor asks, old beside new, to be answered field by field. */
export const showCorrectionAsked: Screen = (visit) => draw(visit, untouched);

/** POST: the answers, all in one act. */
export const postAnswers: Screen = async (visit) => {
  const form = await visit.form();
  const id = visit.params['id'] ?? '';
  const done = await answerCorrection(visit.ctx, visit.viewer, {
    id,
    answerOf: (field) => form.text(`answer-${field}`),
    reasonOf: (field) => form.text(`reason-${field}`),
    shown: form.text('show') === 'chosen' ? 'chosen' : 'by rule',
    profileHref: (slug) => `${territoryUrl(visit)}/acteurs/${slug}`,
    once: onceOf(visit, form),
  });
  if (done.ok || done.refusals.some((one) => one.code === 'ALREADY_DONE'))
    return redirect(visit, `${correctionsPath}/${id}`);
  return draw(visit, { values: form.values, faults: done.refusals });
};

/** POST /acteurs/corrections/:id/annulation: takes back what was accepted. */
export const postCorrectionUndo: Screen = async (visit) => {
  const form = await visit.form();
  const id = visit.params['id'] ?? '';
  await undoCorrection(visit.ctx, visit.viewer, { id, once: onceOf(visit, form) });
  return redirect(visit, `${correctionsPath}/${id}`);
};

async function draw(visit: Visit, state: FormState): Promise<Response> {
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
  return livingPage(visit, {
    title: w.oneTitle(asked.name),
    status: state.faults.length > 0 ? 422 : 200,
    below: [{ path: correctionsPath, label: w.title }],
    body: (
      <>
        <Facts visit={visit} asked={{ ...asked, email }} />
        {asked.answers.length === 0 && visit.site.mail === 'none' && (
          <div class="notice" data-kind="warning">
            <p>{w.noMail}</p>
          </div>
        )}
        {asked.answers.length === 0 ? (
          <AnswerForm visit={visit} asked={asked} state={state} />
        ) : (
          <>
            <ErrorSummary lang={lang} state={state} sentences={w} />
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
      <div>
        <dt>{w.colActor}</dt>
        <dd>
          <a href={visit.href(`/acteurs/${asked.slug}`)}>
            <bdi>{asked.name}</bdi>
          </a>
        </dd>
      </div>
      <div>
        <dt>{w.received}</dt>
        <dd>{formatDay(asked.at, lang)}</dd>
      </div>
      <div>
        <dt>{w.from}</dt>
        <dd>{asked.email === null ? <em>{w.erased}</em> : <bdi>{asked.email}</bdi>}</dd>
      </div>
      <div>
        <dt>{w.proof}</dt>
        <dd>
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
        </dd>
      </div>
      <div>
        <dt>{w.reason}</dt>
        <dd>{asked.reason === '' ? <span class="muted">{w.noReason}</span> : <bdi>{asked.reason}</bdi>}</dd>
      </div>
    </dl>
  );
}

function AnswerForm({ visit, asked, state }: CorrectionProps & { state: FormState }) {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  return (
    <form class="form" method="post" action={visit.href(`${correctionsPath}/${asked.id}`)} novalidate>
      <ErrorSummary lang={lang} state={state} sentences={w} />
      <IdempotencyKey visit={visit} />
      <AnswerFields visit={visit} asked={asked} state={state} />
      {asked.kind === 'corrects' && (
        <div class="choice">
          <input
            type="checkbox"
            id="f-show"
            name="show"
            value="chosen"
            checked={state.values['show'] === 'chosen'}
          />
          <label for="f-show">{w.show}</label>
        </div>
      )}
      <div class="form-actions">
        <button class="button" type="submit">
          {w.send}
        </button>
      </div>
    </form>
  );
}

function Undo({ visit, asked }: CorrectionProps) {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  if (asked.undoneAt !== null) return <p>{w.undoneOn(formatDay(asked.undoneAt, lang))}</p>;
  if (!asked.answers.some((one) => one.answer === 'accepted')) return null;
  return (
    <form method="post" action={visit.href(`${correctionsPath}/${asked.id}/annulation`)}>
      <IdempotencyKey visit={visit} />
      <p class="field-hint">{w.undoHint}</p>
      <button class="button" data-kind="secondary" type="submit">
        {w.undo}
      </button>
    </form>
  );
}
