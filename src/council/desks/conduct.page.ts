import { isId, sha256 } from '#kit/base/ids.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Form } from '#kit/http/form.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import {
  drawPresenceCode,
  notePresence,
  type PresenceKind,
  seatSubstitute,
  type Whose,
} from '../attendance/presence.actions.ts';
import { endClosedSession } from '../debate/closed-session.actions.ts';
import {
  addIntervention,
  askForFloor,
  moveSpeakerOnList,
  timeIntervention,
  withdrawIntervention,
} from '../debate/speakers.actions.ts';
import { proclaimVote, type Recount, settleItem } from '../deliberations/proclaim.actions.ts';
import type { BallotMode } from '../law/ballot-mode.rules.ts';
import { noteExcuses } from '../minutes/excuses.actions.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { SpeechEventName } from '../model/speech-state.rules.ts';
import { simulateBallots } from '../rehearsal/simulate.actions.ts';
import { openItem } from '../sittings/items.actions.ts';
import { rankOf, submissionOf } from '../sittings/request.page.ts';
import { moveSitting, type SittingMove } from '../sittings/sitting.actions.ts';
import { annulVote, callVote } from '../votes/call.actions.ts';
import { closeVote } from '../votes/close.actions.ts';
import { answerAct } from './desks.page.tsx';
import { numberIn } from './form-reading.page.ts';
import { answerSeat } from './member.page.tsx';

/** POST /conseil/seances/:slug/ouverture */
export const postSittingOpening = move('open');
/** POST /conseil/seances/:slug/suspension */
export const postSittingSuspension = move('suspend');
/** POST /conseil/seances/:slug/reprise */
export const postSittingResumption = move('resume');
/** POST /conseil/seances/:slug/levee */
export const postSittingClosing = move('close');
/** POST /conseil/seances/:slug/defaut-de-quorum */
export const postLackOfQuorum = move('record_lack_of_quorum');

function move(event: SittingMove): Screen {
  return async (visit) => {
    const given = { ...(await submissionOf(visit)), event };
    return answerAct(visit, await moveSitting(visit.ctx, visit.viewer, given));
  };
}

interface Given {
  readonly slug: string;
  readonly rank: number;
  readonly once: string;
}

/** POST …/points/:rank/ouverture */
export const postItemOpening = act((ctx, viewer, given) =>
  openItem(ctx, viewer, { ...given, event: 'open' }),
);
/** POST …/points/:rank/reouverture */
export const postItemReopening = act((ctx, viewer, given) =>
  openItem(ctx, viewer, { ...given, event: 'reopen' }),
);
/** POST …/points/:rank/scrutin: `mode` is ordinary, public or secret. */
export const postVote: Screen = async (visit) => {
  const mode = modeOf((await visit.form()).text('mode'));
  if (mode === null) return answerAct(visit, refuse<Refused>({ code: 'MODE_UNKNOWN' }));
  const given = { ...(await submissionOf(visit)), rank: rankOf(visit) };
  return answerAct(visit, await callVote(visit.ctx, visit.viewer, { ...given, mode }));
};

/** A form drawn before modes existed says none: the public ballot it meant. */
function modeOf(text: string): BallotMode | null {
  if (text === '') return 'public';
  return text === 'ordinary' || text === 'public' || text === 'secret' ? text : null;
}

/** POST …/points/:rank/cloture */
export const postVoteClosing = act(closeVote);
/** POST …/points/:rank/annulation */
export const postVoteAnnulment = act(annulVote);
/** POST …/points/:rank/proclamation */
export const postProclamation = (recount: Recount): Screen =>
  act((ctx, viewer, given) => proclaimVote(ctx, viewer, given, recount));
/** POST …/points/:rank/prise-acte */
export const postItemNoting = act((ctx, viewer, given) =>
  settleItem(ctx, viewer, { ...given, event: 'take_note' }),
);
/** POST …/points/:rank/retrait */
export const postItemWithdrawal = act((ctx, viewer, given) =>
  settleItem(ctx, viewer, { ...given, event: 'withdraw' }),
);
/** POST …/points/:rank/report */
export const postItemPostponement = act((ctx, viewer, given) =>
  settleItem(ctx, viewer, { ...given, event: 'postpone' }),
);

/** POST …/points/:rank/simulation: the other seats of a rehearsal vote. What is not a number is none. */
export const postSimulation: Screen = async (visit) => {
  const form = await visit.form();
  const count = (name: string) => (/^\d{1,3}$/.test(form.text(name)) ? Number(form.text(name)) : 0);
  const given = {
    ...(await submissionOf(visit)),
    rank: rankOf(visit),
    against: count('against'),
    abstain: count('abstain'),
  };
  return answerAct(visit, await simulateBallots(visit.ctx, visit.viewer, given));
};

function act(
  carryOut: (ctx: Ctx, viewer: Viewer, given: Given) => Promise<Result<unknown, Refused>>,
): Screen {
  return async (visit) => {
    const given = { ...(await submissionOf(visit)), rank: rankOf(visit) };
    return answerAct(visit, await carryOut(visit.ctx, visit.viewer, given));
  };
}

/**
 * POST /conseil/seances/:slug/presences: `arrived` or `left` says whose (a seat, « all », « range », a group's id,
 * « ticked » for those in `seats`, « others » for all but those);
 * `substitute` the seat in which its substitute sits; `excused`, yes or no, whether those in `seats` are excused.
 */
export const postPresences: Screen = async (visit) => {
  const form = await visit.form();
  const { slug, once: key } = await submissionOf(visit);
  const substituted = form.text('substitute');
  if (substituted !== '') {
    const once = `${key} substitute ${substituted}`;
    const given = { slug, number: numberIn(substituted), once };
    return answerAct(visit, await seatSubstitute(visit.ctx, visit.viewer, given));
  }
  const excused = form.text('excused');
  if (excused === 'yes' || excused === 'no') {
    const numbers = new Set(form.all('seats').map(numberIn));
    const once = `${key} excused ${excused} ${sha256([...numbers].join())}`;
    const given = { slug, numbers, excused: excused === 'yes', once };
    return answerAct(visit, await noteExcuses(visit.ctx, visit.viewer, given));
  }
  const kind: PresenceKind = form.text('arrived') === '' ? 'left' : 'arrived';
  const whose = whoseOf(form, form.text(kind));
  // All the seats share one form: two arrivals noted one right after the other are two acts, not one sent twice.
  const once = `${key} ${kind} ${sha256(JSON.stringify(whose))}`;
  const given = { slug, kind, whose, once };
  return answerAct(visit, await notePresence(visit.ctx, visit.viewer, given));
};

function whoseOf(form: Form, text: string): Whose {
  if (text === 'all') return { by: 'all' };
  if (text === 'ticked' || text === 'others')
    return { by: text, numbers: [...new Set(form.all('seats').map(numberIn))] };
  if (text === 'range')
    return { by: 'range', first: numberIn(form.text('first')), last: numberIn(form.text('last')) };
  if (isId(text)) return { by: 'group', groupId: text };
  if (text === '') throw new Stop('BODY_UNREADABLE');
  return { by: 'seat', number: numberIn(text) };
}

/** POST /conseil/seances/:slug/interventions/:id/depart */
export const postSpeechStart = time('start');
/** POST /conseil/seances/:slug/interventions/:id/pause */
export const postSpeechPause = time('pause');
/** POST /conseil/seances/:slug/interventions/:id/reprise */
export const postSpeechResumption = time('resume');
/** POST /conseil/seances/:slug/interventions/:id/fin */
export const postSpeechEnd = time('end');

/** POST /conseil/seances/:slug/points/:rank/interventions: one more speaker on the list. */
export const postIntervention: Screen = async (visit) => {
  const form = await visit.form();
  const minutes = form.text('minutes');
  const seat = form.text('seat');
  const minutesRead = minutes === '' ? null : Number(minutes);
  if (minutesRead !== null && (!/^\d{1,3}$/.test(minutes) || minutesRead < 1 || minutesRead > 240)) {
    return answerAct(visit, refuse({ code: 'MINUTES_INVALID' as const }));
  }
  const asked = {
    ...(await submissionOf(visit)),
    rank: rankOf(visit),
    // A text that is no number names no seat: the act says so.
    seatNumber: /^\d{1,4}$/.test(seat) ? Number(seat) : 0,
    kind:
      form.text('order') === 'yes'
        ? ('point_of_order' as const)
        : form.text('presentation') === 'yes'
          ? ('presentation' as const)
          : ('group' as const),
    minutes: minutesRead,
  };
  return answerAct(visit, await addIntervention(visit.ctx, visit.viewer, asked));
};

function time(event: Exclude<SpeechEventName, 'withdraw'>): Screen {
  return async (visit) => {
    const interventionId = interventionOf(visit);
    const given = { ...(await submissionOf(visit)), interventionId, event };
    return answerAct(visit, await timeIntervention(visit.ctx, visit.viewer, given));
  };
}

/** POST /conseil/seances/:slug/code: another presence code on the hall screen. */
export const postPresenceCode: Screen = async (visit) =>
  answerAct(visit, await drawPresenceCode(visit.ctx, visit.viewer, await submissionOf(visit)));

/** POST /conseil/seances/:slug/huis-clos/fin */
export const postClosedSessionEnd: Screen = async (visit) =>
  answerAct(visit, await endClosedSession(visit.ctx, visit.viewer, await submissionOf(visit)));

/** POST /conseil/seances/:slug/interventions/:id/ordre: `direction` is up or down. */
export const postSpeakerOrder: Screen = async (visit) => {
  const direction = (await visit.form()).text('direction');
  if (direction !== 'up' && direction !== 'down') throw new Stop('BODY_UNREADABLE');
  const moved = { ...(await submissionOf(visit)), interventionId: interventionOf(visit), direction } as const;
  return answerAct(visit, await moveSpeakerOnList(visit.ctx, visit.viewer, moved));
};

/** POST /conseil/seances/:slug/interventions/:id/retrait: the desk takes a waiting speaker off the list. */
export const postSpeakerRemoval: Screen = async (visit) => {
  const taken = { ...(await submissionOf(visit)), interventionId: interventionOf(visit) };
  return answerAct(visit, await withdrawIntervention(visit.ctx, visit.viewer, taken));
};

/** POST /conseil/seances/:slug/ma-place/parole: `kind` is group or point_of_order. */
export const postFloorRequest: Screen = async (visit) => {
  const asked = (await visit.form()).text('kind');
  const kind = asked === 'point_of_order' ? 'point_of_order' : 'group';
  return answerSeat(
    visit,
    await askForFloor(visit.ctx, visit.viewer, { ...(await submissionOf(visit)), kind }),
  );
};

/** POST /conseil/seances/:slug/ma-place/parole/:id/retrait: a member takes their own name off. */
export const postFloorWithdrawal: Screen = async (visit) => {
  const taken = { ...(await submissionOf(visit)), interventionId: interventionOf(visit) };
  return answerSeat(visit, await withdrawIntervention(visit.ctx, visit.viewer, taken));
};

function interventionOf(visit: Visit): string {
  const id = visit.params['id'] ?? '';
  if (!isId(id)) throw new Stop('NOT_FOUND');
  return id;
}

export type { Recount };
