import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { unstoredImportRoutes } from '#kit/imports/unstored-routes.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { contactList } from '#register/community/contacts/list.page.tsx';
import {
  addressQuestionsPath,
  mailStatusPath,
  personPath,
  personsPath,
  refusalsImportPath,
} from '#register/community/contacts/paths.rules.ts';
import { addressQuestionsForm } from './address-questions.page.ts';
import { removalForm, tagsForm } from './bulk.page.ts';
import { personCard } from './card.page.tsx';
import { addPersonForm, editPersonForm, moveContactForm } from './edit.page.ts';
import { refusalsImport } from './import.page.ts';
import { personList, personsPage } from './list.page.tsx';
import { peopleImport } from './people-import.page.tsx';
import { personPaths } from './rules.ts';
import { selectionStatusForm } from './status-forms.page.ts';

const team = those(registerPermissions, 'actor.edit');

export function personRoutes(registrants: Parameters<typeof personCard>[0]): Route[] {
  const load = (visit: Visit): ReturnType<typeof personList> => personList(visit, registrants);
  return [
    ...listRoutes(personsPath, { readers: team, writers: team, load, invitesOnce: true }),
    ...form(personsPath, team, personsPage(registrants)),
    ...form(personPath(':id'), team, personCard(registrants)),
    ...form(addressQuestionsPath, team, addressQuestionsForm),
    ...form(personPaths.add, team, addPersonForm),
    ...form(`${personPath(':id')}/modifier`, team, editPersonForm(registrants)),
    ...form(`${personPath(':id')}/organisation`, team, moveContactForm(registrants)),
    ...form(personPaths.tags, team, tagsForm(registrants)),
    ...form(personPaths.removal, team, removalForm(registrants)),
    ...form(personPaths.status, team, selectionStatusForm(load)),
    ...form(mailStatusPath, team, selectionStatusForm(contactList)),
    ...unstoredImportRoutes(personPaths.import, team, peopleImport),
    ...unstoredImportRoutes(refusalsImportPath, team, refusalsImport),
  ];
}
