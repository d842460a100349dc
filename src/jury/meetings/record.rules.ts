// What a record keeps of its jury, so that later scores and jurors do not change it.
import type { Meeting, MeetingJury } from './rules.ts';

export function juryState({ jurors, applications }: MeetingJury): NonNullable<Meeting['juryState']> {
  return {
    seated: jurors.filter((one) => one.isSeated).map((one) => one.id),
    placings: applications.map(({ id, placing }) => ({ id, placing: placing ?? null })),
  };
}

/** The jury when the record was saved. Today's for a record of release b8768ae6, which kept nothing of it. */
export function recordedJury(jury: MeetingJury, { juryState: state }: Meeting): MeetingJury {
  if (!state) return jury;
  const applications = new Map(jury.applications.map((one) => [one.id, one]));
  return {
    ...jury,
    jurors: jury.jurors.map((one) => ({ ...one, isSeated: state.seated.includes(one.id) })),
    applications: state.placings.flatMap(({ id, placing }) => {
      const application = applications.get(id);
      return application ? [{ ...application, placing }] : [];
    }),
  };
}
