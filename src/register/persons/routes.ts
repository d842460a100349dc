import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { unstoredImportRoutes } from '#kit/imports/unstored-routes.ts';
import {
  addressQuestionsPath,
  mailStatusPath,
  personPath,
  personsPath,
  refusalsImportPath,
} from '../contacts/paths.rules.ts';
import { registerPermissions } from '../core/permissions.ts';
import { addressQuestionsForm } from './address-questions.page.ts';
import { personCard } from './card.page.tsx';
import { refusalsImport } from './import.page.ts';
import { personsPage } from './list.page.tsx';
import { selectionStatusForm } from './status-forms.page.ts';

const team = those(registerPermissions, 'actor.edit');

export function personRoutes(registrants: Parameters<typeof personCard>[0]): Route[] {
  return [
    ...form(personsPath, team, personsPage(registrants)),
    ...form(personPath(':id'), team, personCard(registrants)),
    ...form(addressQuestionsPath, team, addressQuestionsForm),
    ...form(mailStatusPath, team, selectionStatusForm),
    ...unstoredImportRoutes(refusalsImportPath, team, refusalsImport),
  ];
}
