import type { CompanyRole } from '#kit/context/viewer.ts';
import type { ExampleRole } from './readers.ts';

/** A mandate of the example for each role that works in the side menu. */
export const roleMandates: Readonly<Record<Exclude<ExampleRole, CompanyRole>, string>> = {
  territory_lead: 'territory-lead',
  territory_editor: 'territory-editor',
  council_secretariat: 'council-secretariat',
  council_president: 'council-president',
  council_member: 'council-member-7',
  programme_office: 'programme-office',
  expert: 'expert',
  deciding_authority: 'deciding-authority',
  operator: 'operator',
  fund_manager: 'fund-manager',
  auditor: 'auditor',
  beneficiary: 'beneficiary-1',
  administrator: 'administrator',
};
