// Runs in another site's page: gives each of our frames the height that it asks for.
const tallest = 50_000;
const origin = new URL((document.currentScript as HTMLScriptElement).src).origin;

function ownFrames(): HTMLIFrameElement[] {
  return [...document.querySelectorAll('iframe')].filter((frame) => frame.src.startsWith(`${origin}/`));
}

addEventListener(
  'message',
  ({ source, data }: MessageEvent<{ message?: string; value?: unknown } | null>) => {
    const frame = ownFrames().find((one) => one.contentWindow === source);
    if (frame && data?.message === 'height' && typeof data.value === 'number')
      frame.height = String(Math.min(data.value, tallest));
  },
);

// A frame may have loaded before this script.
for (const frame of ownFrames()) frame.contentWindow?.postMessage({ message: 'ready' }, '*');

export {};
