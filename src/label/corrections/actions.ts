import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { amendMessages } from '#people/writes.ts';
import { mayCorrectOpening } from '../candidature/candidatures/corrections.queries.ts';
import { holdCandidature } from '../candidature/candidatures/locks.queries.ts';
import type { Aim } from '../candidature/opening/form.rules.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { labelPermissions, lifePermissions } from '../core/permissions.ts';
import { isOpenFinding, readAudit } from '../examination/decisions/audit.queries.ts';
import { announceDay } from '../examination/jury/experts.actions.ts';
import type { Meeting } from '../held/follow-up/follow-up-form.rules.ts';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import type { JuryTables } from '../model/jury.tables.ts';
import type { CandidatureRow, CandidatureTables, LabelTables } from '../model/tables.ts';
import { waiverMails } from './messages.ts';

const office = those(officePermissions, 'instruction.keep');
const jury = those(officePermissions, 'jury.keep');

type Titles = Pick<CandidatureRow, 'title_fr' | 'title_en' | 'about_fr' | 'about_en' | 'carrier'>;

type Places = {
  readonly corrected_territories?: readonly { readonly kind: string; readonly code: string }[];
};

interface CorrectedTitle {
  readonly title: Said;
  readonly carrier: string;
  readonly about: Said;
}

function titleColumns({ title, about, carrier }: CorrectedTitle, aim: Aim | null): Titles & Places {
  return {
    title_fr: title.fr,
    title_en: title.en,
    about_fr: about.fr,
    about_en: about.en,
    carrier,
    // `label.standing_territory` reads them from the correction.
    ...(aim && { corrected_territories: aim.territories.map(({ kind, code }) => ({ kind, code })) }),
  };
}

/** Each submitted version keeps its own title. Without `aim`, what is asked for and where stay as they are. */
export function correctTitle(
  ctx: Ctx,
  id: string,
  request: CorrectionRequest<CorrectedTitle>,
  aim: Aim | null,
): CorrectionResult<'ALREADY_SUBMITTED'> {
  const values = request.values && titleColumns(request.values, aim);
  return correctRecord<'ALREADY_SUBMITTED', Titles & Places>(
    ctx,
    { ...request, values },
    {
      allowed: those(labelPermissions, 'candidature.file'),
      subject: `label/candidature/${id}`,
      apply: async (tx, { content }) => {
        const { state } = await holdCandidature(tx, id);
        if (!(await mayCorrectOpening({ db: readOnly(tx) }, { id, state })))
          return { field: null, code: 'ALREADY_SUBMITTED' };
        if (!content) return undefined;
        const { corrected_territories: _, ...titles } = content;
        const place = aim && {
          variant: aim.variant,
          city: aim.abroad?.city ?? null,
          country: aim.abroad?.country ?? null,
        };
        await tx
          .withTables<{
            'label.candidature': LabelTables['label.candidature'] & CandidatureTables['label.candidature'];
          }>()
          .updateTable('label.candidature')
          .set({ ...titles, ...place })
          .where('id', '=', id)
          .execute();
        return undefined;
      },
    },
  );
}

export function correctWaiver(
  ctx: Ctx,
  id: string,
  { values: waiver, ...request }: CorrectionRequest<{ why: Said; basis: string | null }>,
): CorrectionResult<'REVIEW_OVER'> {
  const values = waiver && { reason_fr: waiver.why.fr, reason_en: waiver.why.en, basis: waiver.basis };
  return correctRecord<'REVIEW_OVER'>(
    ctx,
    { ...request, values },
    {
      allowed: office,
      subject: `label/candidature/${id}`,
      apply: async (tx) => {
        const { state } = await holdCandidature(tx, id);
        if (!eventsFor('programme_office', state).includes('item_waived'))
          return { field: null, code: 'REVIEW_OVER' };
        if (request.action === 'withdrawn' || request.action === 'restored')
          await amendMessages(
            tx,
            [`label/waiver/${request.record.id}`],
            waiverMails[request.action],
            ctx.now(),
          );
        return undefined;
      },
    },
  );
}

export function correctMeeting(ctx: Ctx, id: string, request: CorrectionRequest<Meeting>): CorrectionResult {
  return correctRecord(ctx, request, {
    allowed: those(lifePermissions, 'follow-up.write'),
    subject: `label/candidature/${id}`,
  });
}

export function correctFinding(
  ctx: Ctx,
  id: string,
  request: CorrectionRequest<{ said: string }>,
): CorrectionResult<'ALREADY_REPORTED'> {
  return correctRecord<'ALREADY_REPORTED'>(ctx, request, {
    allowed: office,
    subject: `label/candidature/${id}`,
    apply: async (tx) => {
      await holdCandidature(tx, id);
      const audit = await readAudit({ db: readOnly(tx) }, id, { withdrawn: true });
      const finding = audit?.findings.find((one) => one.id === request.record.id);
      return audit && finding && isOpenFinding(audit, finding)
        ? undefined
        : { field: null, code: 'ALREADY_REPORTED' };
    },
  });
}

export function correctSession(
  ctx: Ctx,
  { values: session, ...request }: CorrectionRequest<{ title: Said; sitsOn: string | null }>,
): CorrectionResult {
  const { id } = request.record;
  const values = session && {
    title_fr: session.title.fr,
    title_en: session.title.en,
    sits_on: session.sitsOn,
  };
  return correctRecord(
    ctx,
    { ...request, values },
    {
      allowed: jury,
      subject: `label/session/${id}`,
      apply: async (tx, { content }) => {
        if (session) await announceDay(tx, id, session.sitsOn, ctx.now());
        if (content)
          await tx
            .withTables<JuryTables>()
            .updateTable('label.session')
            .set(content)
            .where('id', '=', id)
            .execute();
        return undefined;
      },
    },
  );
}

export function correctWhatIf(
  ctx: Ctx,
  sessionId: string,
  request: CorrectionRequest<{ name: string }>,
): CorrectionResult {
  return correctRecord(ctx, request, {
    allowed: jury,
    subject: `label/session/${sessionId}`,
  });
}
