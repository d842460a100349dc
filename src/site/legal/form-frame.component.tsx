import type { ActPage } from '#kit/forms/act-screens.tsx';
import { frameWords } from '#kit/http/messages.ts';
import type { Visit } from '#kit/http/visit.ts';
import { auditWords, statementWords } from './accessibility.messages.ts';
import { contactWords, legalWords } from './messages.ts';
import { processingWords } from './processing.messages.ts';
import { legalPaths } from './rules.ts';

const forms = {
  contacts: { title: contactWords.title, shownAt: '/contact' },
  processing: { title: processingWords.title, shownAt: '/confidentialite' },
  statement: { title: statementWords.title, shownAt: '/accessibilite' },
  audit: { title: auditWords.title, shownAt: '/accessibilite' },
} as const;
type FormName = keyof typeof forms;

/** What the four forms of the legal pages share. */
export function formFrame(
  visit: Visit,
  name: FormName,
): Pick<ActPage, 'title' | 'button' | 'crumbs' | 'tabs' | 'after'> {
  const { lang } = visit;
  return {
    title: forms[name].title[lang],
    button: legalWords.save[lang],
    crumbs: [{ path: '/mon-espace', label: frameWords.workspace[lang] }],
    tabs: (Object.keys(forms) as FormName[]).map((one) => ({
      path: legalPaths[one],
      label: forms[one].title[lang],
      current: one === name,
    })),
    after: (
      <p>
        <a href={visit.href(forms[name].shownAt)}>{legalWords.view[lang]}</a>
      </p>
    ),
  };
}
