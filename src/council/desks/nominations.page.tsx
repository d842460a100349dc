import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { type FieldProps, TextField } from '#kit/forms/fields.tsx';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { VoicesPanel } from '../attendance/proxies.component.tsx';
import { Panel } from '../core/panel.component.tsx';
import { appointSingle, proclaimVote } from '../deliberations/proclaim.actions.ts';
import { kindChoices, kindQuestionWords } from '../law/item-kind.messages.ts';
import { fillsPosts, itemKinds, kindIn } from '../law/item-kind.rules.ts';
import { electionRecord } from '../model/election.rules.ts';
import { councilWords } from '../model/messages.ts';
import { answerOf } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import { seatChoices, seatName } from '../model/seat-names.rules.ts';
import {
  type CandidacyNow,
  type ItemNow,
  itemAt,
  type NominationNow,
  type SittingNow,
} from '../model/sitting.rules.ts';
import { decideSecrecy, moveCandidacy, noteBirth, noteCandidacies } from '../nominations/actions.ts';
import { BallotLaw, postHeading } from '../nominations/candidates.component.tsx';
import { birthTyped, candidaciesOpen } from '../nominations/candidates.rules.ts';
import { nominationWords } from '../nominations/messages.ts';
import { simulateRound } from '../rehearsal/simulate.actions.ts';
import { isKindOpen } from '../sittings/item.rules.ts';
import { type ClassifiedItem, classifyItem } from '../sittings/item-kind.actions.ts';
import { MemberPicker } from '../sittings/member-picker.component.tsx';
import { namedSittingOf, withNames } from '../sittings/names.page.ts';
import { addressOf, ownSittingOf, rankOf, submissionOf } from '../sittings/request.page.ts';
import type { SittingActed } from '../sittings/transaction.actions.ts';
import { ItemBadge } from './agenda.component.tsx';
import { answerAct, deskPage } from './desks.page.tsx';
import { countIn, numberIn, seatNumbersIn, withLaw } from './form-reading.page.ts';
import { itemQuestion } from './voices-forms.page.tsx';

/** What was typed in a form that was refused, by the name of its field. */
type Typed = Readonly<Record<string, string>>;
type Desk = VoicesPanel & { readonly typed: Typed };

/** A field holds what was typed; the refusals are shown above the desk, not beside it. */
function refilled(values: Typed): Pick<FieldProps, 'state' | 'sentences'> {
  return { state: { values, faults: [] }, sentences: {} };
}

interface Declared {
  readonly sitting: SittingNow;
  /** The election or appointment to correct; null in the form that declares one. */
  readonly item: ItemNow | null;
}

function isUndeclared(item: ItemNow): boolean {
  return isKindOpen(item) && item.nomination === null;
}

/** POST …/nominations: `rank`, `post`, and optionally `kind` and `posts`; `take=back` makes it a deliberation again. */
const postsForm = declareForm({
  load: async (visit): Promise<Declared> => {
    const sitting = await ownSittingOf(visit, 'presence.note');
    const form = await visit.form();
    const item = itemAt(sitting, numberIn(form.text('rank')));
    return { sitting, item: item?.nomination ? item : null };
  },
  form: ({ lang }, { sitting, item }) => {
    const w = inLang(nominationWords, lang);
    const q = inLang(kindQuestionWords, lang);
    const choices = kindChoices(itemKinds.filter(fillsPosts), lang);
    const questions: Question[] = [
      { kind: 'choice', name: 'kind', label: q.kind, prompt: false, choices },
      { kind: 'text', name: 'post', label: item ? w.postName : q.post, hint: q.postHint },
      { kind: 'number', name: 'posts', label: q.posts },
    ];
    const path = addressOf(sitting, '/nominations');
    if (item === null)
      return {
        path,
        questions: [itemQuestion(lang, sitting.items.filter(isUndeclared)), ...questions],
        values: { kind: 'nomination', posts: '1' },
        button: { label: w.declare, kind: 'secondary' },
      };
    return {
      path,
      folded: w.change + w.ofItem(item.rank),
      hidden: { rank: String(item.rank) },
      questions,
      saved: { kind: item.kind, post: item.nomination?.post, posts: String(item.nomination?.posts ?? 1) },
      button: [
        { label: w.savePosts + w.ofItem(item.rank), kind: 'secondary' },
        { label: w.revoke + w.ofItem(item.rank), kind: 'quiet', name: 'take', value: 'back' },
      ],
    };
  },
  act: async ({ ctx, viewer, lang }, { sitting, item }, { form, once }) => {
    const place = { slug: sitting.slug, rank: numberIn(form.text('rank')), once };
    const kind = form.text('kind') === '' ? (item?.kind ?? 'nomination') : kindIn(form.text('kind'));
    const posts = form.text('posts') === '' ? (item?.nomination?.posts ?? 1) : countIn(form.text('posts'));
    const given: ClassifiedItem =
      form.text('take') === 'back'
        ? { ...place, kind: 'deliberation', event: 'nomination.revoked' }
        : { ...place, kind, fills: { post: folded(form.text('post')), posts }, event: 'nomination.declared' };
    return withLaw(await classifyItem(ctx, viewer, given), lang);
  },
  refusals: {},
  back: (_visit, { sitting }) => addressOf(sitting, '/nominations'),
});

/** The form that makes an item an election or an appointment, until it is voted. */
export function DeclareNomination({ visit, sitting }: VoicesPanel) {
  const w = inLang(nominationWords, visit.lang);
  return (
    <Panel id="declare" title={w.declareTitle}>
      <p>{w.declareHint}</p>
      {sitting.items.some(isUndeclared) ? (
        <postsForm.Form visit={visit} thing={{ sitting, item: null }} />
      ) : (
        <p>{w.noneToDeclare}</p>
      )}
    </Panel>
  );
}

type Given = Desk & { readonly item: ItemNow; readonly nomination: NominationNow };

/** One nomination: its post, its candidacies, what can still be done with them. */
export function NominationPanel(props: Given) {
  const { visit, sitting, item, nomination } = props;
  const w = inLang(nominationWords, visit.lang);
  const vote = item.votes.at(-1);
  const answer = vote && vote.state === 'closed' ? answerOf(item, vote) : null;
  const asked = answer?.reason === 'birth_unknown' ? answer.ask : [];
  const names = nomination.candidacies.filter((one) => asked.includes(one.id)).map((one) => one.name);
  const id = `nomination-${item.rank}`;
  return (
    <section class="panel stack" aria-labelledby={id}>
      <h2 class="panel-title" id={id}>
        {councilWords.item[visit.lang](item.rank)}
        {visit.lang === 'fr' ? '\u00a0: ' : ': '}
        {item.title[visit.lang]}
      </h2>
      <p>
        <strong>{postHeading(item, visit.lang)}</strong> <ItemBadge visit={visit} item={item} />
      </p>
      <BallotLaw lang={visit.lang} sitting={sitting} item={item} />
      {isKindOpen(item) && <postsForm.Form visit={visit} thing={{ sitting, item }} />}
      {names.length > 0 && <Notice kind="warning" role="status" text={w.tieAsks(names.join(', '))} />}
      {nomination.candidacies.length === 0 ? (
        <p>{w.noCandidate}</p>
      ) : (
        <ul class="candidacies">
          {nomination.candidacies.map((one) => (
            <Candidacy key={one.id} {...props} candidacy={one} asked={asked.includes(one.id)} />
          ))}
        </ul>
      )}
      {candidaciesOpen(item) && <MembersForm {...props} />}
      {candidaciesOpen(item) ? <CandidacyForm {...props} /> : <p>{w.closedToCandidacies}</p>}
    </section>
  );
}

function Candidacy({
  visit,
  sitting,
  item,
  candidacy,
  asked,
}: Given & { candidacy: CandidacyNow; asked: boolean }) {
  const w = inLang(nominationWords, visit.lang);
  const seat = sitting.seats.find((one) => one.id === candidacy.seatId);
  const base = `/conseil/seances/${sitting.slug}/candidatures/${candidacy.id}`;
  const gone = candidacy.state === 'withdrawn';
  const isElected = electionRecord(item)?.filled.some((one) => one.candidacy.id === candidacy.id) ?? false;
  const needed = candidaciesOpen(item) || item.state === 'voting';
  return (
    <li>
      <p>
        <strong>{candidacy.name}</strong>
        {seat && `, ${w.seat.toLocaleLowerCase(visit.lang)} ${seat.number}`}{' '}
        <span class="badge" data-tone={gone ? undefined : 'success'}>
          {gone ? w.isWithdrawn : isElected ? w.elected(candidacy.name) : w.isStanding}
        </span>
      </p>
      <p>
        {w.bornOptional}
        {visit.lang === 'fr' ? '\u00a0: ' : ': '}
        {candidacy.born === null ? (
          <span class="unknown">{w.bornUnknown}</span>
        ) : (
          formatPartialDate(candidacy.born, visit.lang)
        )}
      </p>
      <div class="row">
        {candidaciesOpen(item) && !isElected && (
          <form method="post" action={visit.href(`${base}/${gone ? 'retour' : 'retrait'}`)}>
            <IdempotencyKey visit={visit} />
            <button class="button" data-kind="quiet" type="submit">
              {gone ? w.restore : w.withdraw}
              <span class="visually-hidden">{w.of(candidacy.name)}</span>
            </button>
          </form>
        )}
      </div>
      {needed && candidacy.born === null && (
        <details open={asked}>
          <summary>
            {w.toKnow}
            <span class="visually-hidden">{w.of(candidacy.name)}</span>
          </summary>
          <form class="form" method="post" action={visit.href(`${base}/naissance`)}>
            <IdempotencyKey visit={visit} />
            <div class="field" data-width="short">
              <label for={`born-${candidacy.id}`}>
                {w.born}
                <span class="visually-hidden">{w.of(candidacy.name)}</span>
              </label>
              <input id={`born-${candidacy.id}`} name="born" type="date" />
            </div>
            <button class="button" data-kind="secondary" type="submit">
              {w.noteBirth}
              <span class="visually-hidden">{w.of(candidacy.name)}</span>
            </button>
          </form>
        </details>
      )}
    </li>
  );
}

function CandidacyForm({ visit, sitting, item, typed }: Given) {
  const w = inLang(nominationWords, visit.lang);
  const mine = typed['rank'] === String(item.rank) ? typed : {};
  const id = (name: string) => `candidacy-${name}-${item.rank}`;
  return (
    <form class="form" method="post" action={visit.href(`/conseil/seances/${sitting.slug}/candidatures`)}>
      <IdempotencyKey visit={visit} />
      <input type="hidden" name="rank" value={item.rank} />
      <h3>{w.addTitle}</h3>
      <TextField id={id('name')} name="name" label={w.name} hint={w.nameHint} {...refilled(mine)} />
      <MemberPicker
        lang={visit.lang}
        id={id('seat')}
        name="seat"
        label={w.seatNumber}
        seats={sitting.seats}
        value={mine['seat']}
      />
      <TextField
        id={id('born')}
        name="born"
        type="date"
        width="short"
        label={w.bornOptional}
        hint={w.bornHint}
        {...refilled(mine)}
      />
      <button class="button" data-kind="secondary" type="submit">
        {w.add}
        <span class="visually-hidden">{w.ofItem(item.rank)}</span>
      </button>
    </form>
  );
}

/** Adds the ticked members as candidates in one submission. */
function MembersForm({ visit, sitting, item, nomination, typed }: Given): VNode {
  const w = inLang(nominationWords, visit.lang);
  const ticked = typed['rank'] === String(item.rank) && typed['seats'] ? typed['seats'].split(',') : [];
  const free = sitting.seats.filter((seat) => nomination.candidacies.every((one) => one.seatId !== seat.id));
  return (
    <details open={ticked.length > 0}>
      <summary>
        {w.addSeveral}
        <span class="visually-hidden">{w.ofItem(item.rank)}</span>
      </summary>
      <form class="form" method="post" action={visit.href(addressOf(sitting, '/candidatures'))}>
        <IdempotencyKey visit={visit} />
        <input type="hidden" name="rank" value={item.rank} />
        <fieldset class="candidate-ticks">
          <legend>{w.candidates}</legend>
          {seatChoices(free, visit.lang).map(({ value, label }) => (
            <div class="choice" key={value}>
              <input
                type="checkbox"
                id={`member-${item.rank}-${value}`}
                name="seats"
                value={value}
                checked={ticked.includes(value)}
              />
              <label for={`member-${item.rank}-${value}`}>{label}</label>
            </div>
          ))}
        </fieldset>
        <button class="button" data-kind="secondary" type="submit">
          {w.addTicked}
          <span class="visually-hidden">{w.ofItem(item.rank)}</span>
        </button>
      </form>
    </details>
  );
}

/** GET /conseil/seances/:slug/nominations: the secretariat says which item is a nomination, and notes who stands. */
export const showNominations: Screen = async (visit) =>
  drawNominations(visit, await ownSittingOf(visit, 'presence.note'), [], {}, 200);

export async function drawNominations(
  from: Visit,
  stored: SittingNow,
  refusals: readonly Refused[],
  typed: Typed,
  status: number,
): Promise<Response> {
  const sitting = await withNames(from, stored);
  const visit = { ...from, path: addressOf(sitting, '/nominations') };
  const w = inLang(nominationWords, visit.lang);
  const nominations = sitting.items.filter((item) => item.nomination !== null);
  return deskPage(visit, sitting, {
    title: w.title,
    lead: w.lead,
    refusals,
    status,
    body: (
      <>
        {nominations.length === 0 && <p>{w.noNomination}</p>}
        {nominations.map(
          (item) =>
            item.nomination && (
              <NominationPanel
                key={item.id}
                visit={visit}
                sitting={sitting}
                typed={typed}
                item={item}
                nomination={item.nomination}
              />
            ),
        )}
        <DeclareNomination visit={visit} sitting={sitting} />
      </>
    ),
  });
}

export const postNomination: Screen = postsForm.postOn(showNominations);

/**
 * POST /conseil/seances/:slug/candidatures: `rank`, `name`, `seat`, `born`, the last two blank when not known. A member
 * needs no `name`. `seats` adds several members at once.
 */
export const postCandidacy: Screen = async (visit) => {
  const form = await visit.form();
  const { seats } = await namedSittingOf(visit, 'presence.note');
  const members = new Map(seats.map((one) => [one.number, one]));
  const nameOf = (seat: number | null): string => {
    const member = members.get(seat ?? 0);
    return member ? seatName(member, 'fr') : '';
  };
  const seat = form.text('seat') === '' ? null : numberIn(form.text('seat'));
  const one = { name: folded(form.text('name')) || nameOf(seat), seat, born: birthTyped(form.text('born')) };
  const ticked = seatNumbersIn(form).filter((number) => number !== seat);
  const others = ticked.map((number) => ({ name: nameOf(number), seat: number, born: birthTyped('') }));
  const isBlank = one.name === '' && seat === null && one.born.kind === 'unknown';
  const given = {
    ...(await submissionOf(visit)),
    rank: numberIn(form.text('rank')),
    candidacies: isBlank && others.length > 0 ? others : [one, ...others],
  };
  const names = ['rank', 'name', 'seat', 'born'];
  const typed = { ...Object.fromEntries(names.map((name) => [name, form.text(name)])), seats: ticked.join() };
  return answer(visit, await noteCandidacies(visit.ctx, visit.viewer, given), typed);
};

/** POST /conseil/seances/:slug/candidatures/:id/retrait */
export const postCandidacyWithdrawal = move('withdrawn');
/** POST /conseil/seances/:slug/candidatures/:id/retour */
export const postCandidacyReturn = move('restored');

function move(to: 'withdrawn' | 'restored'): Screen {
  return async (visit) => {
    const given = { ...(await submissionOf(visit)), candidacyId: visit.params['id'] ?? '', to };
    return answer(visit, await moveCandidacy(visit.ctx, visit.viewer, given), {});
  };
}

/** POST /conseil/seances/:slug/candidatures/:id/naissance: `born`. */
export const postBirth: Screen = async (visit) => {
  const born = birthTyped((await visit.form()).text('born'));
  const given = { ...(await submissionOf(visit)), candidacyId: visit.params['id'] ?? '', born };
  return answer(visit, await noteBirth(visit.ctx, visit.viewer, given), {});
};

/** POST …/points/:rank/secret: `against`, `abstain`, `noText`. */
export const postSecrecy: Screen = async (visit) => {
  const form = await visit.form();
  const given = {
    ...(await submissionOf(visit)),
    rank: rankOf(visit),
    against: countIn(form.text('against')),
    abstain: countIn(form.text('abstain')),
    noText: form.text('noText') === 'checked' ? ('checked' as const) : ('unchecked' as const),
  };
  return answerAct(visit, await decideSecrecy(visit.ctx, visit.viewer, given));
};

/** POST …/points/:rank/effet: the president reads out the single candidacy. */
export const postEffect: Screen = async (visit) => {
  const given = { ...(await submissionOf(visit)), rank: rankOf(visit) };
  return answerAct(visit, await appointSingle(visit.ctx, visit.viewer, given));
};

/** POST …/points/:rank/tour: the president proclaims a round that elects nobody. */
export const postRound: Screen = async (visit) => {
  const given = { ...(await submissionOf(visit)), rank: rankOf(visit), event: 'proclaim_round' as const };
  return answerAct(visit, await proclaimVote(visit.ctx, visit.viewer, given));
};

/** POST …/points/:rank/simulation-tour: `votes-<candidacy>` for each, blank meaning none. */
export const postRoundSimulation: Screen = async (visit) => {
  const form = await visit.form();
  const votes = Object.entries(form.values)
    .filter(([name]) => name.startsWith('votes-'))
    .map(([name, text]) => [name.slice('votes-'.length), text.trim() === '' ? 0 : countIn(text)] as const);
  const given = { ...(await submissionOf(visit)), rank: rankOf(visit), votes: Object.fromEntries(votes) };
  return answerAct(visit, await simulateRound(visit.ctx, visit.viewer, given));
};

/** Spaces of any kind folded: two spellings of one name are one name. */
function folded(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}

/** Back to the page of nominations, or the same page with every refusal and what was typed. */
async function answer(visit: Visit, done: SittingActed, typed: Typed): Promise<Response> {
  const slug = visit.params['slug'] ?? '';
  if (done.ok || done.refusals.every((one) => one.code === 'ALREADY_DONE'))
    return redirect(visit, addressOf({ slug }, '/nominations'));
  return drawNominations(visit, await ownSittingOf(visit, 'presence.note'), done.refusals, typed, 422);
}
