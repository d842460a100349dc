import type { VNode } from 'preact';
import { DeliberationCard, outsideVoteQuestions, outsideVoteRefusals } from '#council/parts.tsx';
import { type CitedDeliberation, citedOutsideVote, type OutsideVote, outsideVotes } from '#council/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { paperAccept } from '#kit/files/photo-upload.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { pieceLimits } from '../../model/completeness.rules.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { dossierVotes } from '../commitments/resolutions.queries.ts';
import { itemTitle } from '../council-note/documents.component.ts';
import { notesWithVotes } from '../council-note/vote.queries.ts';
import { managedCandidature } from '../dossier/pieces/forms.page.ts';
import { changeOutsideVote, saveOutsideVote } from './outside-vote.actions.ts';
import { outsideVoteWords } from './outside-vote.messages.ts';

const listPath = (slug: string): string => `/candidatures/${slug}/dossier/deliberations`;

interface Votes {
  readonly candidature: Candidature;
  readonly votes: readonly OutsideVote[];
  /** Those of the councils of this site. */
  readonly held: readonly CitedDeliberation[];
  /** The one that the address names. */
  readonly vote: OutsideVote | null;
  /** The councils that have a note, and have not voted. */
  readonly awaited: readonly string[];
}

async function loadVotes(visit: Visit): Promise<Votes> {
  const candidature = await managedCandidature(visit);
  const votes = await outsideVotes(visit.ctx, 'subject', `label/candidature/${candidature.id}`);
  const { id } = visit.params;
  const awaited = (await notesWithVotes(visit.ctx, candidature))
    .filter(({ isOwnVote }) => !isOwnVote)
    .map(({ note }) => note.council);
  return {
    candidature,
    votes,
    held: (await dossierVotes(visit.ctx, candidature)).filter(
      (one) => !votes.some((other) => other.id === one.id),
    ),
    awaited,
    vote: id === undefined ? null : found(votes.find((one) => one.id === id)),
  };
}

/** /candidatures/:slug/dossier/deliberations records a vote; followed by an id, it corrects one. */
export const outsideVoteForm: ActScreens = actScreens({
  load: loadVotes,
  page: (visit, thing) => {
    const { candidature, vote, awaited } = thing;
    const { lang } = visit;
    const w = inLang(outsideVoteWords, lang);
    const crumbs = dossierFrame(lang, candidature).crumbs;
    const saved = Object.entries(vote?.content ?? {}).map(([name, value]) => [name, String(value ?? '')]);
    const hint = vote?.pieceId ? w.keptHint : w.fileHint;
    return {
      kicker: candidature.title[lang],
      title: vote ? w.editTitle : w.title,
      lead: w.lead,
      button: w.save,
      crumbs: vote ? [...crumbs, { path: listPath(candidature.slug), label: w.recorded }] : crumbs,
      before: !vote && <Recorded visit={visit} thing={thing} />,
      saved: vote ? Object.fromEntries(saved) : undefined,
      values:
        !vote && awaited.length === 1
          ? { assembly: awaited[0], object: itemTitle(candidature).fr }
          : undefined,
      questions: [
        ...outsideVoteQuestions(lang),
        {
          kind: 'files',
          name: 'files',
          label: w.file,
          hint,
          accept: paperAccept,
          multiple: true,
          optional: Boolean(vote?.pieceId),
        },
      ],
    };
  },
  act: ({ ctx, viewer }, { candidature, vote }, sent) =>
    saveOutsideVote(ctx, viewer, { candidatureId: candidature.id, id: vote?.id ?? null }, sent),
  refusals: outsideVoteRefusals,
  files: { maxBytes: pieceLimits.maxBytes, allowed: ['pdf'] },
  next: (_done, _visit, { candidature }) => `${listPath(candidature.slug)}?enregistree`,
});

/** Withdraws a vote, or undoes that. */
const withdrawal = declareForm({
  load: loadVotes,
  form: ({ lang }, { candidature, vote }) => {
    const undoes = vote?.state === 'withdrawn';
    return {
      path: `${listPath(candidature.slug)}/${vote?.id}/retrait`,
      hidden: { undo: undoes ? 'yes' : '' },
      button: { label: outsideVoteWords[undoes ? 'undo' : 'withdraw'][lang], kind: 'secondary' },
      about: vote?.content.number,
    };
  },
  act: ({ ctx, viewer }, { candidature, vote }, { form, once }) => {
    const state = form.text('undo') === '' ? 'withdrawn' : 'in_force';
    return changeOutsideVote(ctx, viewer, { candidatureId: candidature.id, id: found(vote).id, once, state });
  },
  refusals: outsideVoteRefusals,
  back: (_visit, { candidature, vote }) => `${listPath(candidature.slug)}?retiree=${vote?.id}`,
});

export const postOutsideWithdrawal: Screen = withdrawal.postOn(outsideVoteForm.show);

function Recorded({ visit, thing }: { readonly visit: Visit; readonly thing: Votes }): VNode {
  const w = inLang(outsideVoteWords, visit.lang);
  const { searchParams } = visit.url;
  const inForce = thing.votes.filter((one) => one.state === 'in_force');
  const hasVotes = inForce.length + thing.held.length > 0;
  const withdrawn = thing.votes.find(
    (one) => one.state === 'withdrawn' && one.id === searchParams.get('retiree'),
  );
  return (
    <>
      {searchParams.has('enregistree') && <Notice kind="success" text={w.saved} />}
      {withdrawn && (
        <Notice kind="success" text={w.withdrawn}>
          <withdrawal.Form visit={visit} thing={{ ...thing, vote: withdrawn }} />
        </Notice>
      )}
      {hasVotes && <h2>{w.recorded}</h2>}
      {thing.held.map((vote) => (
        <DeliberationCard key={vote.id} visit={visit} deliberation={vote} />
      ))}
      {inForce.map((vote) => (
        <div key={vote.id} class="stack" data-gap="small">
          <DeliberationCard visit={visit} deliberation={citedOutsideVote(vote)} />
          <div class="row">
            <a href={visit.href(`${listPath(thing.candidature.slug)}/${vote.id}`)}>{w.edit}</a>
            <withdrawal.Form visit={visit} thing={{ ...thing, vote }} />
          </div>
        </div>
      ))}
      {hasVotes && <h2>{w.title}</h2>}
    </>
  );
}
