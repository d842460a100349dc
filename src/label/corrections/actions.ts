import type { UntypedCorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, untypedCorrectRecord } from '#evidence/writes.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { mayCorrectOpening } from '../candidatures/corrections.queries.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { labelPermissions, lifePermissions } from '../core/permissions.ts';
import { isOpenFinding, readAudit } from '../decisions/audit.queries.ts';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import type { JuryTables } from '../model/jury.tables.ts';
import type { CandidatureRow, CandidatureTables, LabelTables } from '../model/tables.ts';
import type { Aim } from '../opening/form.rules.ts';

const office = those(officePermissions, 'instruction.keep');
const jury = those(officePermissions, 'jury.keep');

type Titles = Pick<CandidatureRow, 'title_fr' | 'title_en' | 'about_fr' | 'about_en' | 'carrier'>;

type Places = {
  readonly corrected_territories?: readonly { readonly kind: string; readonly code: string }[];
};

/** Each submitted version keeps its own title. Without `aim`, what is asked for and where stay as they are. */
export function correctTitle(
  ctx: Ctx,
  id: string,
  request: UntypedCorrectionRequest,
  aim: Aim | null,
): CorrectionResult<'ALREADY_SUBMITTED'> {
  return untypedCorrectRecord<'ALREADY_SUBMITTED', Titles & Places>(ctx, request, {
    allowed: those(labelPermissions, 'candidature.file'),
    subject: `label/candidature/${id}`,
    read: (read) => {
      const title = read.said('title', 150);
      const about =
        read.has('aboutFr') || read.has('aboutEn') ? read.said('about', 2000) : { fr: '', en: '' };
      return {
        title_fr: title.fr,
        title_en: title.en,
        about_fr: about.fr,
        about_en: about.en,
        carrier: read.text('carrier', 150),
        // `label.standing_territory` reads them from the correction.
        ...(aim && { corrected_territories: aim.territories.map(({ kind, code }) => ({ kind, code })) }),
      };
    },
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
  });
}

export function correctWaiver(
  ctx: Ctx,
  id: string,
  request: UntypedCorrectionRequest,
): CorrectionResult<'REVIEW_OVER'> {
  return untypedCorrectRecord<'REVIEW_OVER'>(ctx, request, {
    allowed: office,
    subject: `label/candidature/${id}`,
    read: (read) => {
      const why = read.said('why', 2000);
      // A waiver taken over from a past application cites sources, and no act.
      const basis = read.has('basis') || 'basis' in request.former ? read.text('basis', 500) : null;
      return { reason_fr: why.fr, reason_en: why.en, basis };
    },
    apply: async (tx) => {
      const { state } = await holdCandidature(tx, id);
      return eventsFor('programme_office', state).includes('item_waived')
        ? undefined
        : { field: null, code: 'REVIEW_OVER' };
    },
  });
}

export function correctMeeting(ctx: Ctx, id: string, request: UntypedCorrectionRequest): CorrectionResult {
  return untypedCorrectRecord(ctx, request, {
    allowed: those(lifePermissions, 'follow-up.write'),
    subject: `label/candidature/${id}`,
    read: (read) => ({
      heldOn: read.day('held_on', civilDay(ctx.now())),
      present: read.text('present', 1000),
      said: read.text('said', 5000),
    }),
  });
}

export function correctFinding(
  ctx: Ctx,
  id: string,
  request: UntypedCorrectionRequest,
): CorrectionResult<'ALREADY_REPORTED'> {
  return untypedCorrectRecord<'ALREADY_REPORTED'>(ctx, request, {
    allowed: office,
    subject: `label/candidature/${id}`,
    read: (read) => ({ said: read.text('said', 5000) }),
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

export function correctSession(ctx: Ctx, request: UntypedCorrectionRequest): CorrectionResult {
  const { id } = request.record;
  return untypedCorrectRecord<never, { title_fr: string; title_en: string; sits_on: string | null }>(
    ctx,
    request,
    {
      allowed: jury,
      subject: `label/session/${id}`,
      read: (read) => {
        const title = read.said('title', 150);
        return { title_fr: title.fr, title_en: title.en, sits_on: read.optional('day', 'sitsOn') };
      },
      apply: async (tx, { content }) => {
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
  request: UntypedCorrectionRequest,
): CorrectionResult {
  return untypedCorrectRecord(ctx, request, {
    allowed: jury,
    subject: `label/session/${sessionId}`,
    read: (read) => ({ name: read.text('name', 120) }),
  });
}
