// The team's questions about letters that may answer a request, or repeat another.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { supportedCandidature } from '../access.page.ts';
import type { LetterPromise } from '../letter.rules.ts';
import { lettersPath } from '../paths.rules.ts';
import { lettersInForce } from '../queries.ts';
import { requestRefusals } from '../requests/messages.ts';
import { visibleLetters } from '../requests/queries.ts';
import { isUnsigned, type TeamLetter } from '../requests/rules.ts';
import { answerPairs } from './actions.ts';
import { pairWords } from './messages.ts';
import { choicesFor, isOpenQuestion, type Pair, type PairChoice, pairsOf, proposedChoice } from './rules.ts';

const askedMax = 50;

interface Questions {
  readonly candidature: Candidature;
  readonly isOpen: boolean;
  readonly pairs: readonly Pair[];
  /** By request. */
  readonly pledges: ReadonlyMap<string, LetterPromise | null>;
}

async function questionsOf(
  { ctx }: Visit,
  candidature: Candidature,
  all: readonly Pair[],
  isOpen: boolean,
): Promise<Questions> {
  const pairs = all.filter((one) => isOpenQuestion(one) === isOpen);
  const letters = pairs.length > 0 ? await lettersInForce(ctx, candidature.id) : [];
  const pledges = new Map(letters.map((one) => [one.invitationId, one.promise]));
  return { candidature, isOpen, pairs: isOpen ? pairs.slice(0, askedMax) : pairs, pledges };
}

/** It changes with either letter and with a colleague's answer, so a choice applies only to what was read. */
function fieldName({ first, letter, answer }: Pair): string {
  const read = [first.invitationId, first.version, letter.invitationId, letter.version, answer];
  return `pair-${sha256(read.join()).slice(0, 12)}`;
}

function pairField(lang: Lang, pair: Pair, { pledges }: Questions): FormField<PairChoice | null> {
  const w = inLang(pairWords, lang);
  const { first, letter } = pair;
  const describe = (one: TeamLetter): string => {
    const pledge = pledges.get(one.invitationId);
    const amount = pledge?.amountCents ? formatAmount(pledge.amountCents, lang) : null;
    const facts = [
      one.structureName,
      one.signatoryName,
      formatDay(one.since, lang),
      pledge?.wording ?? w.noPledge,
      amount,
    ];
    return `${one.isPdf ? w.pdf : w.typed} (${facts.filter(Boolean).join(', ')})`;
  };
  const isRequest = isUnsigned(first);
  const label = isRequest
    ? w.answersRequest(letter.structureName, first.structureName)
    : w.signedTwice(first.signatoryName, first.structureName);
  const names = {
    first: describe(first),
    second: describe(letter),
    same: isRequest ? w.yes : w.both,
    different: isRequest ? w.no : w.apart,
  };
  const hint = isRequest ? (first.email ?? undefined) : w.keepHint;
  return ask.choice(label, names, { kind: 'radio', among: choicesFor(pair), hint }).optional();
}

function proposals({ pairs, pledges }: Questions): Record<string, PairChoice | null> {
  const pledgeKey = ({ invitationId }: TeamLetter): string | null => {
    const pledge = pledges.get(invitationId);
    return pledge ? `${pledge.kind} ${pledge.amountCents ?? pledge.wording}` : null;
  };
  return Object.fromEntries(
    pairs.map((one) => [fieldName(one), proposedChoice(one, [one.first, one.letter].map(pledgeKey))]),
  );
}

export const pairsForm: DeclaredForm<Questions> = fieldForm({
  load: async (visit) => {
    const candidature = await supportedCandidature(visit);
    const pairs = pairsOf(await visibleLetters(visit, candidature.id));
    return questionsOf(visit, candidature, pairs, (await hiddenField(visit, 'questions')) !== 'answered');
  },
  fields: ({ lang }: Visit, questions: Questions) =>
    Object.fromEntries(questions.pairs.map((one) => [fieldName(one), pairField(lang, one, questions)])),
  form: ({ lang }, questions) => ({
    path: `${lettersPath(questions.candidature.slug)}/doublons`,
    hidden: { questions: questions.isOpen ? 'open' : 'answered' },
    values: proposals(questions),
    ...(!questions.isOpen && { folded: pairWords.answered[lang] }),
    button: { label: pairWords[questions.isOpen ? 'save' : 'change'][lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { candidature, pairs }, { values, once }) => {
    const answers = pairs.flatMap((pair) => {
      const choice = values[fieldName(pair)];
      return choice ? { ...pair, choice } : [];
    });
    return answerPairs(ctx, viewer, candidature.id, answers, once);
  },
  refusals: requestRefusals,
  back: (_, { candidature }) => lettersPath(candidature.slug),
});

/** The open questions, then those that the team has answered and can answer again. */
export async function pairQuestions(
  visit: Visit,
  candidature: Candidature,
  letters: readonly TeamLetter[],
): Promise<Record<'open' | 'answered', VNode | false>> {
  const pairs = pairsOf(letters);
  const open = await questionsOf(visit, candidature, pairs, true);
  const answered = await questionsOf(visit, candidature, pairs, false);
  return {
    open: open.pairs.length > 0 && (
      <section class="panel" aria-labelledby="doublons">
        <h2 class="panel-title" id="doublons">
          {pairWords.title[visit.lang]}
        </h2>
        <pairsForm.Form visit={visit} thing={open} />
      </section>
    ),
    answered: answered.pairs.length > 0 && <pairsForm.Form visit={visit} thing={answered} />,
  };
}
