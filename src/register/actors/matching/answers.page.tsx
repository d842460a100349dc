import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { MatchState } from '../model/match-state.rules.ts';
import { MatchCandidates } from './candidates.component.tsx';
import { listAsked, matchingPath } from './layout.page.tsx';
import { type AnswerRefusal, answerQuestion, deferQuestion, type GivenAnswer } from './question.actions.ts';
import { MatchKeys } from './question.component.tsx';
import { answerRefusals, questionWords } from './question.messages.ts';
import type { QuestionShown } from './question.queries.ts';
import { nextQuestion } from './queue.queries.ts';

interface Asked {
  readonly slug: string;
  readonly questionId: string;
  readonly list: MatchState;
}

function answerOf({ slug, questionId }: Asked, form: Form, once: string): GivenAnswer {
  const act = form.text('act');
  const given = { slug, questionId, once };
  if (act === 'none_of_these' || act === 'not_a_unit') return { ...given, as: act };
  return act === 'typed'
    ? { ...given, as: 'unit', by: 'hand', siren: form.text('typed') }
    : { ...given, as: 'unit', by: 'choice', siren: form.text('siren') };
}

const aboutTheNumber: readonly AnswerRefusal[] = ['NOTHING_CHOSEN', 'SIREN_KEY_WRONG', 'NOT_IN_REFERENCE'];

/** Saves the answer, then opens the next question. A form sent twice goes on to the next question too. */
function answerForm(by: 'choice' | 'hand'): DeclaredForm<Asked> {
  return declareForm<Asked, keyof typeof answerRefusals, string>({
    load: async (visit) => {
      const form = await visit.form();
      return {
        slug: visit.params['slug'] ?? '',
        questionId: form.text('question'),
        list: listAsked(form.text('liste')),
      };
    },
    form: ({ lang }, { slug, questionId, list }) => {
      const w = inLang(questionWords, lang);
      return {
        path: `${matchingPath}/${slug}`,
        hidden: { question: questionId, liste: list },
        questions:
          by === 'hand'
            ? [
                {
                  kind: 'text',
                  name: 'typed',
                  label: w.typed,
                  hint: w.typedHint,
                  width: 'medium',
                  maxlength: 20,
                },
              ]
            : [],
        button: { label: w.linkTyped, kind: 'secondary', name: 'act', value: 'typed' },
      };
    },
    act: async ({ ctx, viewer }, asked, { form, once }) => {
      const { slug, list } = asked;
      const isLater = form.text('act') === 'later';
      const done = isLater
        ? await deferQuestion(ctx, viewer, { slug, once })
        : await answerQuestion(ctx, viewer, answerOf(asked, form, once));
      const codes = done.ok ? [] : done.refusals.filter((one) => typeof one === 'string');
      if (codes.length > 0)
        return refuse(
          ...codes.map((code) => ({ code, field: aboutTheNumber.includes(code) ? 'typed' : null })),
        );
      const next = await nextQuestion(ctx, list, viewer.acting?.id ?? '', slug);
      const path = next === null ? `${matchingPath}?etat=${list}` : `${matchingPath}/${next}?liste=${list}`;
      return ok(isLater ? path : `${path}&apres=${slug}`);
    },
    refusals: answerRefusals,
    statuses: { DECIDED_MEANWHILE: 409, ASKED_AGAIN: 409 },
    next: (path) => path,
    back: () => matchingPath,
  });
}

export const choiceForm = answerForm('choice');
export const typedForm = answerForm('hand');

interface Props {
  readonly visit: Visit;
  readonly asked: Asked;
  readonly shown: QuestionShown;
  /** The candidate of a refused answer. */
  readonly chosen: string;
  /** Shown between the candidates and the field for another SIREN. */
  readonly children: ComponentChildren;
}

/** The answers to a question: one of the candidates, none of them, no legal unit, later, or a typed SIREN. */
export function MatchAnswers({ visit, asked, shown, chosen, children }: Props): VNode {
  const { candidates, online } = shown;
  const some = candidates.length + (online?.units.length ?? 0);
  const w = inLang(questionWords, visit.lang);
  const buttons: (Button | false)[] = [
    some > 0 && { label: w.accept, name: 'act', value: 'unit' },
    candidates.length > 0 && { label: w.refuse, kind: 'secondary', name: 'act', value: 'none_of_these' },
    { label: w.notUnit, kind: 'secondary', name: 'act', value: 'not_a_unit' },
    { label: w.later, kind: 'quiet', name: 'act', value: 'later' },
  ];
  return (
    <>
      <section class="stack" aria-labelledby="candidats">
        <h2 id="candidats">{w.candidatesTitle}</h2>
        {candidates.length === 0 && <p>{w.noCandidate}</p>}
        <choiceForm.Form
          visit={visit}
          thing={asked}
          intro={
            some > 0 && (
              <MatchCandidates visit={visit} candidates={candidates} online={online} chosen={chosen} />
            )
          }
          button={buttons.filter((one) => one !== false)}
          data={{ 'match-keys': 'yes' }}
        />
        <p class="field-hint">
          {w.notUnit}
          {visit.lang === 'fr' ? ' : ' : ': '}
          {w.notUnitHint}
        </p>
        <MatchKeys visit={visit} some={some} refusable={candidates.length} />
      </section>
      {children}
      <section class="stack" aria-labelledby="autre">
        <h2 id="autre">{w.typedTitle}</h2>
        <p>
          <a href={visit.href(`/repertoire?q=${encodeURIComponent(shown.profile.actor.name)}`)}>
            {w.searchReference}
          </a>
        </p>
        <typedForm.Form visit={visit} thing={asked} />
      </section>
    </>
  );
}
