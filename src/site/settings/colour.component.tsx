import type { VNode } from 'preact';
import { parseColour, readableShade } from '#kit/base/colour.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { type FormField, showing } from '#kit/fields/form-field.ts';
import { plainText } from '../core/fields.component.ts';
import { settingsWords as w } from './messages.ts';

function shadeOnWhite(colour: string): string {
  return readableShade(colour, '#000000', ['#ffffff']);
}

/** Ticked, so that sending the refused form again takes the shade. */
function ShadeOffer({ lang, typed = '' }: { lang: Lang; typed: string | undefined }): VNode | null {
  const colour = parseColour(typed);
  const shade = colour && shadeOnWhite(colour);
  if (!shade || shade === colour) return null;
  return (
    <div class="choice">
      <input type="checkbox" id="f-shade" name="shade" value={shade} checked />
      <label for="f-shade">
        {w.useShade[lang]} ({shade})
        <svg width="64" height="24" aria-hidden="true">
          <rect width="64" height="24" rx="4" fill={shade} />
        </svg>
      </label>
    </div>
  );
}

/** A colour that is too light is refused, unless the person accepts the shade that was offered for it. */
export function colourField(lang: Lang): FormField<string | undefined> {
  return ask
    .group({
      colour: plainText(w.colour, { hint: w.colourHint, data: { 'data-colour-picker': w.pickColour[lang] } })
        .parse(parseColour, 'COLOUR_INVALID', String)
        .or(undefined),
      shade: ask.hidden().askedAs(
        showing({
          kind: 'custom',
          name: 'shade',
          label: w.useShade[lang],
          questions: [],
          draw: ({ state }) => <ShadeOffer lang={lang} typed={state.values['colour']} />,
        }),
      ),
    })
    .resolve<string | undefined>(
      ({ colour, shade }) => {
        const readable = colour && shadeOnWhite(colour);
        if (readable === colour || readable === shade) return ok(readable);
        return refuse({ field: 'colour', code: 'COLOUR_CONTRAST', text: readable });
      },
      (colour) => ({ colour, shade: '' }),
    );
}
