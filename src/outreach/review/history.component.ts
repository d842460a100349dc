import { eachMandate } from '#kit/context/viewer.ts';
import type { HistorySource } from '#register/parts.tsx';
import { examines } from '../applications/rules.ts';
import { applicationPath, callPath, hasPublicWinners } from '../calls/call.rules.ts';
import { stateNames } from '../calls/messages.ts';
import { applicationsOfActors, applicationsOfCompany, listCalls } from '../calls/queries.ts';
import { reviewWords } from './messages.ts';

/** For an organisation's history: its applications that the reader examines or made, and the other calls that it publicly won. */
export const placeHistory: HistorySource = async ({ ctx, lang, viewer }, subject) => {
  const { ids, reader } = subject;
  const made = reader ? await applicationsOfCompany(ctx, ids, reader) : [];
  const applications = [
    ...made.filter((one) => one.state !== 'draft'),
    ...(await applicationsOfActors(ctx, ids)).filter((one) => !made.some(({ id }) => id === one.id)),
  ];
  const calls = applications.length > 0 ? await listCalls(ctx) : [];
  return applications.flatMap((one) => {
    const call = calls.find(({ id }) => id === one.callId);
    if (!call) return [];
    const isOwn = reader
      ? made.includes(one)
      : eachMandate(viewer).some((mandated) => examines(mandated, call, one));
    if (!isOwn && !(hasPublicWinners(call) && one.state === 'chosen')) return [];
    return {
      kind: 'application',
      when: (isOwn ? one.filedAt : call.resultsAt) ?? one.changedAt,
      label: reviewWords.application[lang],
      title: call.title[lang],
      path:
        isOwn && !(reader && one.organisationId === null) ? applicationPath(call, one.id) : callPath(call),
      details: [stateNames[one.state][lang]],
    };
  });
};
