import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { addressQuestionWords } from '#register/community/contacts/address-questions.messages.ts';
import type { BlockProps } from './block.component.tsx';
import { undoForm } from './forms.page.ts';
import { panelWords } from './messages.ts';

/** Says what the last form did, and offers to undo a changed value or a deletion. */
export function RecordNotice({ visit, record }: Omit<BlockProps, 'level'>): VNode | null {
  const w = inLang(panelWords, visit.lang);
  const [saved = '', deleted = ''] = ['enregistre', 'supprime'].map(
    (name) => visit.url.searchParams.get(name) ?? '',
  );
  if (saved === 'oui' || saved === 'annule')
    return <Notice kind="success" role="status" text={saved === 'oui' ? w.saved : w.undone} />;
  if (saved === 'rien' || saved === 'conserve')
    return <Notice kind="info" role="status" text={saved === 'rien' ? w.unchanged : w.notUndone} />;
  const id = [saved, deleted].find(isId);
  if (id === undefined) return null;
  return (
    <Notice kind="success" role="status">
      <div class="row">
        <p>{id === saved ? w.saved : w.deleted}</p>
        {visit.url.searchParams.has('successeur') && <p>{addressQuestionWords.phoneCleared[visit.lang]}</p>}
        <undoForm.Form
          visit={visit}
          thing={{ actor: record, id, what: id === saved ? 'change' : 'deletion' }}
        />
      </div>
    </Notice>
  );
}
