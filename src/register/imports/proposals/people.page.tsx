// What the import of organisations shows for a file of people.
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { importWords } from '#register/actors/sources/messages.ts';
import { abandonForm } from '../detail-forms.page.ts';
import { importCrumbs } from '../layout.page.tsx';
import type { ImportNow } from '../queries.ts';
import { importStepsWords } from '../steps.messages.ts';

const words = {
  title: { fr: 'Ce fichier est une liste de personnes', en: 'This file is a list of people' },
  why: {
    fr: 'Ses lignes donnent le nom ou l’adresse d’une personne, et trop peu nomment une organisation. Rien n’a été importé dans l’annuaire.',
    en: 'Its rows give a person’s name or address, and too few name an organisation. Nothing has been imported into the directory.',
  },
  importPeople: { fr: 'Importer des personnes', en: 'Import people' },
  anyway: {
    fr: 'Le lire quand même comme une liste d’organisations',
    en: 'Read it as a list of organisations anyway',
  },
} as const;

export function peopleFilePage(visit: Visit, one: ImportNow, status = 200): Response {
  const w = inLang(words, visit.lang);
  return page(visit, {
    title: w.title,
    status,
    heading: { kicker: `${importWords.number[visit.lang](one.number)}, ${one.source.title}` },
    crumbs: importCrumbs(visit),
    body: (
      <>
        <Notice kind="warning" text={w.why} />
        <abandonForm.Form
          visit={visit}
          thing={one}
          button={[
            { label: w.importPeople, name: 'next', value: 'people' },
            { label: importStepsWords.abandon[visit.lang], kind: 'quiet' },
          ]}
        />
        <p>
          <a href={visit.href(`${visit.path}?contenu=actors`)}>{w.anyway}</a>
        </p>
      </>
    ),
  });
}
