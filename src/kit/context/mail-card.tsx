// A post or an event in the HTML part of a mail.
import type { VNode } from 'preact';
import type { Lang } from '../base/i18n.ts';
import type { MailCard } from '../formats/mail-cards.ts';

/** An image that travels with the mail, and its size on the screen. */
export interface MailImage {
  readonly cid: string;
  readonly width: number;
  readonly height: number;
}

interface Props {
  readonly card: MailCard;
  readonly image: MailImage | undefined;
  readonly lang: Lang;
  /** The colour of links and buttons. */
  readonly deep: string;
}

export function Card({ card, image, lang, deep }: Props): VNode {
  const { url, title, when, summary, button, picture } = card;
  const frame = { role: 'presentation', width: '100%', cellpadding: '0', cellspacing: '0' } as const;
  const buttonStyle = `display:inline-block;padding:10px 20px;border-radius:6px;background:${deep};color:#ffffff`;
  return (
    <table
      {...frame}
      style="margin:0 0 20px;table-layout:fixed;border:1px solid #cbd6d8;border-radius:8px;overflow:hidden"
    >
      {image && (
        <tr>
          <td style="text-align:center;background:#eef3f4">
            <img
              src={`cid:${image.cid}`}
              alt={picture?.alt[lang]}
              width={image.width}
              style="display:block;margin:0 auto;max-width:100%;height:auto;border:0"
            />
          </td>
        </tr>
      )}
      <tr>
        <td style="padding:16px">
          <h3 style="margin:0 0 4px;font-size:18px;line-height:1.3">{title[lang]}</h3>
          <p style="margin:0 0 12px;font-size:14px;color:#41545d">{when[lang]}</p>
          {summary[lang] && <p style="margin:0 0 16px">{summary[lang]}</p>}
          <a href={url} style={`${buttonStyle};font-weight:600;text-decoration:none`}>
            {button[lang]}
          </a>
        </td>
      </tr>
    </table>
  );
}
