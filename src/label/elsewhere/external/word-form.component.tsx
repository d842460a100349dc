import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { BlankForm } from '../../candidature/dossier/word/blank-form.rules.ts';
import { externalWords } from './messages.ts';

/** Leads to the upload of a blank form at `path`, or says what was found in the one that was just read. */
export function wordFormOffer(visit: Visit, path: string, read: BlankForm | undefined): VNode {
  const w = inLang(externalWords, visit.lang);
  const count = read?.items.filter(({ kind }) => kind === 'question').length;
  if (count) return <Notice kind="info" title={w.wordRead(count)} text={w.wordReadHint} />;
  return (
    <p>
      <a class="button" data-kind="secondary" href={visit.href(path)}>
        {w.fromWord}
      </a>
    </p>
  );
}
