/** What the tests ask of a browser that Playwright cannot drive. Selectors are CSS, and nothing waits. */
export interface BrowserWindow {
  open(url: string): Promise<void>;
  /** The value of a JavaScript expression in the page. */
  evaluate(expression: string): Promise<unknown>;
  click(selector: string): Promise<void>;
  type(selector: string, text: string): Promise<void>;
  setFile(selector: string, path: string): Promise<void>;
  close(): Promise<void>;
}
