// Gives the focus to what a page says about the form just sent. It works on the markup, since any part of a page may say it.

const errorSummary = /<div class="error-summary"/;
const errorNotice = /<div class="notice" data-kind="error" role="alert"/;
const successNotice = /<div class="notice" data-kind="success" role="status"/;
const warningAlert = /<div class="notice" data-kind="warning" role="alert"/;
const statusNotice = /<div class="notice" data-kind="\w+" role="status"/;

/** Statuses of a form that comes back to be corrected or sent again. */
const refusedStatuses = [400, 409, 413, 422, 429];

/** Whether the page has a notice of its own that says what was just done. */
export function hasConfirmation(markup: string): boolean {
  return statusNotice.test(markup);
}

/** The markup with the focus on its confirmation. `successOnly` leaves alone a notice that may only describe a state. */
export function withConfirmationFocused(markup: string, successOnly: boolean): string {
  if (successNotice.test(markup)) return focused(markup, successNotice);
  return successOnly ? markup : focused(markup, statusNotice);
}

/** The markup with the focus on its warning about the form, even if it also has a confirmation. */
export function withWarningFocused(markup: string): string {
  return focused(markup, warningAlert);
}

/** The markup with the focus on its errors and `prefix` before its title; null when it reports no error. */
export function withErrorsFocused(markup: string, status: number, prefix: string): string | null {
  const refusal = refusedStatuses.includes(status) ? [errorSummary, errorNotice] : [errorSummary];
  const first = refusal.find((one) => one.test(markup));
  return first ? focused(markup, first).replace('<title>', `<title>${prefix} `) : null;
}

function focused(markup: string, start: RegExp): string {
  return markup.replace(new RegExp(`${start.source}([^>]*)`), (tag, rest: string) => {
    const focusable = rest.includes(' tabindex=') ? '' : ' tabindex="-1"';
    // Named by its own text, which a screen reader then reads with the focus.
    const named = / (id|aria-labelledby)=/.test(rest)
      ? ''
      : ' id="form-outcome" aria-labelledby="form-outcome"';
    return `${tag}${focusable}${named} autofocus`;
  });
}
