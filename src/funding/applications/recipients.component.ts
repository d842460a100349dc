import { actionContextOf } from '#kit/context/action-context.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { addressesByOrganisation } from '#people/public.ts';
import { type Application, presentName } from '../model/application.rules.ts';
import { fundingPermissions, isInterested, keepsBooks, manages } from '../model/rights.rules.ts';
import { applicationWords } from './messages.ts';

/** The operator and an envelope's manager write to those who act for its applicants. */
export function applicantRecipients<Row>(
  visit: Visit,
  applicationOf: (row: Row) => Application,
): NonNullable<List<Row>['recipients']> {
  if (!mayWithAny(visit.viewer, fundingPermissions, 'applicants.write')) return false;
  const hand = actionContextOf(visit);
  const excluded = (one: Application): string | undefined => {
    if (isInterested(hand, one)) return conflictOfInterest(one.organisationName)[visit.lang];
    if (keepsBooks(hand) || manages(hand, one.call.envelope)) return undefined;
    return applicationWords.notManaged[visit.lang];
  };
  return async (rows) => {
    const applications = rows.map(applicationOf);
    const organisations = applications.map((one) => one.organisationId);
    const addresses = await addressesByOrganisation(
      visit.ctx,
      organisations,
      fundingPermissions['funding.apply'],
    );
    return applications.map((one) => ({
      name: presentName(one),
      organisation: one.organisationName,
      addresses: addresses.get(one.organisationId) ?? [],
      excluded: excluded(one),
    }));
  };
}
