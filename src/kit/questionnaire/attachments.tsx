// A file question whose files its owner keeps: those that are attached, and the field that adds one.
import type { VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { attachmentWords } from './attachments.messages.ts';
import type { QuestionItem } from './definition.ts';
import { attachmentName, slotOf } from './files.ts';
import type { Attachments } from './filling.ts';
import { ItemFrame, type ItemProps } from './filling-tables.tsx';
import { fillingWords } from './messages.ts';

type Props = ItemProps<QuestionItem>;

export function AttachedFiles(props: Props): VNode {
  const { item, filling } = props;
  const { attachments, attachNote } = filling;
  return (
    <ItemFrame {...props}>
      <div class="answer-files" data-slot={slotOf(item.key)}>
        <div id={`files-${item.key}`} data-refreshed>
          <FileList {...props} />
        </div>
        {attachments && <FileChooser {...props} attachments={attachments} />}
        {attachNote && (
          <p class="field-hint" data-scripts={attachments && 'off'}>
            {attachNote}
          </p>
        )}
      </div>
    </ItemFrame>
  );
}

function FileList({ item, lang, filling }: Props): VNode {
  const { upload, removal, fileAddress } = filling.attachments ?? {};
  const files = filling.files?.(item.key) ?? [];
  if (files.length === 0)
    return (
      <p data-upload={upload}>
        <span class="badge" data-tone={item.required ? 'warning' : 'blank'}>
          {fillingWords.noFile[lang]}
        </span>
      </p>
    );
  return (
    <ul data-upload={upload}>
      {files.map(({ id, filename }) => (
        <li key={id}>
          {fileAddress ? (
            <a href={fileAddress(id)} download>
              {filename}
            </a>
          ) : (
            filename
          )}{' '}
          {removal && (
            <button
              type="button"
              class="button"
              value={id}
              data-kind="quiet"
              data-scripts="on"
              data-removal={removal}
              data-filename={filename}
            >
              {attachmentWords.remove[lang]}
              <span class="visually-hidden">, {filename}</span>
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}

/** A script sends the file as soon as it is chosen. Without one, the button sends the whole form with it. */
function FileChooser({
  item,
  lang,
  state,
  attachments,
}: Props & { readonly attachments: Attachments }): VNode {
  const w = inLang(attachmentWords, lang);
  const name = attachmentName(item.key);
  const [id, fault] = [`f-${name}`, state.faults.find((one) => one.field === name)];
  const about = <span class="visually-hidden">, {item.label[lang]}</span>;
  return (
    <div class="answer-chooser" data-scripts={attachments.formUpload ? undefined : 'on'}>
      <label for={id}>
        {w.add}
        {about}
      </label>
      <div id={`${id}-about`}>
        <p class="field-hint">{attachments.hint}</p>
        {fault && <p class="field-error">{fault.code}</p>}
      </div>
      <input type="file" id={id} name={name} multiple aria-describedby={`${id}-about`} />
      {attachments.formUpload && (
        <p data-scripts="off">
          <button
            type="submit"
            class="button"
            data-kind="secondary"
            name="act"
            value={`attach ${item.key}`}
            formaction={attachments.formUpload}
            formenctype="multipart/form-data"
            formnovalidate
          >
            {w.attach}
            {about}
          </button>
        </p>
      )}
      <p role="status" />
    </div>
  );
}
