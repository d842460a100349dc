import { inLang } from '#kit/base/i18n.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { blockWords } from '../deliberations/messages.ts';
import { seatChoices } from '../model/seat-names.rules.ts';
import { itemAt, type SeatNow } from '../model/sitting.rules.ts';
import type { HeldSitting } from '../sittings/history.rules.ts';
import { rankOf } from '../sittings/request.page.ts';
import { rollCallWords } from '../votes/roll-call.messages.ts';
import { voterIdsAt } from './attendance.rules.ts';
import { correctCount, isProclaimed, namedVotes, typedFigures, type VoteIn } from './count.rules.ts';
import { correctionRefusals, correctionWords } from './messages.ts';
import { clerkSitting, correct, correctionPage, savedPath } from './request.page.tsx';

interface CountShown extends VoteIn {
  readonly voters: readonly { readonly seat: SeatNow; readonly field: string; readonly answer: string }[];
  /** What a named member may have answered. */
  readonly answers: readonly string[];
  /** The candidates whose votes are typed. */
  readonly candidates: readonly {
    readonly id: string;
    readonly name: string;
    readonly field: string;
    readonly votes: number | null;
  }[];
}

function countOf(visit: Visit, held: HeldSitting): CountShown {
  const { sitting } = held;
  const item = found(itemAt(sitting, rankOf(visit)));
  const vote = found(
    item.votes.filter(isProclaimed).find((one) => String(one.number) === visit.params['number']),
  );
  const named = namedVotes(vote, [...voterIdsAt(held, item, vote.count.at).keys()]);
  const sides = item.nomination ? vote.candidates.map((one) => one.id) : ['for', 'against'];
  return {
    sitting,
    item,
    vote,
    voters: sitting.seats
      .filter((seat) => named.has(seat.id))
      .map((seat) => ({ seat, field: `seat-${seat.number}`, answer: named.get(seat.id) ?? '' })),
    answers: [...(vote.mode === 'ordinary' ? ['', 'against'] : sides), 'abstain', 'none'],
    candidates:
      vote.mode === 'secret'
        ? vote.candidates.map((one, index) => ({ ...one, field: `candidate-${index + 1}` }))
        : [],
  };
}

export const countForm: ActScreens = actScreens({
  load: async (visit) => countOf(visit, await clerkSitting(visit)),
  page: (visit, { sitting, item, vote, voters, answers, candidates }) => {
    const { lang } = visit;
    const w = inLang(correctionWords, lang);
    const { against, abstain, none, for: inFavour } = inLang(rollCallWords, lang);
    const labels: Record<string, string> = { '': w.notNamed, for: inFavour, against, abstain, none };
    for (const one of vote.candidates) labels[one.id] = one.name;
    const choices = answers.map((value) => ({ value, label: labels[value] ?? '' }));
    const members = seatChoices(
      voters.map((one) => one.seat),
      lang,
    );
    const names = voters.map(
      ({ field }, index): Question => ({
        kind: 'choice',
        name: field,
        label: members[index]?.label ?? '',
        prompt: false,
        choices,
      }),
    );
    const numbers = [
      ...candidates.map(({ field, name, votes }) => ({ name: field, label: name, value: votes })),
      ...typedFigures(vote).map((name) => ({
        name,
        label: blockWords[name][lang],
        value: vote.count.counted[name],
      })),
    ];
    const byName: Question =
      vote.mode === 'ordinary'
        ? {
            kind: 'group',
            name: 'names',
            label: w.names,
            hint: w.namesHint,
            folded: 'always',
            questions: names,
          }
        : { kind: 'group', name: 'names', label: w.names, hint: w.rollHint, questions: names };
    return {
      ...correctionPage(visit, sitting, [
        ...numbers.map(({ name, label }): Question => ({ kind: 'number', name, label })),
        ...(names.length > 0 ? [byName] : []),
      ]),
      kicker: item.title[lang],
      title: w.correctCount,
      lead: w.countLead(vote.proclamation.prose[lang], vote.count.present + vote.count.represented),
      closed: names.length + numbers.length === 0 ? w.ownBallots : null,
      saved: Object.fromEntries([
        ...numbers.map((one) => [one.name, String(one.value)]),
        ...voters.map((one) => [one.field, one.answer]),
      ]),
    };
  },
  act: (visit, { sitting }, sent) =>
    correct(visit, { slug: sitting.slug, kind: 'count' }, sent, (held, read) => {
      const shown = countOf(visit, held);
      const named = new Map<string, string>();
      for (const { seat, field, answer } of shown.voters) {
        const typed = sent.form.values[field]?.trim() ?? answer;
        if (typed === answer) continue;
        if (shown.answers.includes(typed)) named.set(seat.id, typed);
        else read.object(field, 'NOT_OFFERED');
      }
      const given = read.result({
        figures: Object.fromEntries(typedFigures(shown.vote).map((name) => [name, read.count(name, 0, 999)])),
        candidates: Object.fromEntries(
          shown.candidates.map((one) => [one.id, read.count(one.field, 0, 999)]),
        ),
        named,
      });
      return given.ok ? correctCount(shown, given.value) : given;
    }),
  refusals: correctionRefusals,
  next: (_done, _visit, { sitting }) => savedPath(sitting),
});
