// Runs in a frame. Its messages are those of WordPress's embeds, which our own host script reads too.

// WordPress gives the secret in the address. The window's name keeps it when the frame goes to another page.
window.name = /secret=(\w+)/.exec(location.hash)?.[1] ?? window.name;

function send(message: 'height' | 'link', value: number | string): void {
  parent.postMessage({ message, value, secret: window.name }, '*');
}

function sendHeight(): void {
  send('height', Math.ceil(document.body.getBoundingClientRect().height));
}

// WordPress hides the frame until its first message, and a hidden frame is told of no resizing.
sendHeight();
addEventListener('load', sendHeight);
new ResizeObserver(sendHeight).observe(document.body);
addEventListener('message', ({ source, data }: MessageEvent<{ message?: string } | null>) => {
  if (source === parent && data?.message === 'ready') sendHeight();
});

/** WordPress's sandbox allows neither forms nor new tabs. Pressing Enter in a field also clicks the form's button. */
function actInSandbox(event: MouseEvent): void {
  const control = (event.target as Element).closest('a[href], button[type="submit"]');
  if (control instanceof HTMLButtonElement && control.form) {
    event.preventDefault();
    const address = new URL(control.form.action);
    for (const [name, value] of new FormData(control.form)) address.searchParams.append(name, String(value));
    location.assign(address);
  } else if (control instanceof HTMLAnchorElement && control.target !== '_self') {
    event.preventDefault();
    send('link', control.href);
  }
}

if (window.origin === 'null') document.addEventListener('click', actInSandbox);

export {};
