import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { those } from '#kit/http/route-line.ts';
import { type OrganisationKind, peoplePermissions } from '#people/public.ts';
import { changeOrganisationKind } from '#people/writes.ts';
import type { organisationRefusals } from './messages.ts';

type Refusal = keyof typeof organisationRefusals;

export function correctOrganisationKind(
  ctx: Ctx,
  request: CorrectionRequest<{ kind: OrganisationKind }>,
): CorrectionResult<Refusal> {
  const { id } = request.record;
  return correctRecord<Refusal, { kind: OrganisationKind }>(ctx, request, {
    allowed: those(peoplePermissions, 'organisation.add'),
    subject: `people/organisation/${id}`,
    topic: 'people/organisations',
    apply: async (tx, { content }) => {
      const code = content && (await changeOrganisationKind(tx, { id, ...content }, civilDay(ctx.now())));
      return code ? { field: 'kind', code } : undefined;
    },
  });
}
