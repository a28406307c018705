import type { Locator, Page } from 'playwright-core';
import type { TutorialStep } from '../unit/docs/tutorialSteps.ts';
import { openEntry } from './navigation.ts';

/** Follows one step of a tutorial on the page. It accepts only the terms that the step prints, and notes which of them were used. */
export class StepReader {
  readonly #step: TutorialStep;
  readonly #page: Page;
  readonly #terms: readonly string[];
  readonly #used = new Set<string>();

  constructor(step: TutorialStep, page: Page) {
    this.#step = step;
    this.#page = page;
    this.#terms = [...step.labels, ...step.code, ...step.quotations];
  }

  /** The step's labels, code and quotations that the test has not used yet. */
  get unused(): readonly string[] {
    return this.#terms.filter((term) => !this.#used.has(term));
  }

  /** Returns a label, a piece of code or a quotation of the step, for the caller to check. */
  term(term: string): string {
    if (!this.#terms.includes(term)) {
      throw new Error(`The step does not print “${term}”. Its terms are: ${this.#terms.join(' | ')}`);
    }
    this.#used.add(term);
    return term;
  }

  /** Returns words of the step's sentences, for the caller to check. */
  promise(words: string): string {
    if (!this.#step.text.includes(words)) {
      throw new Error(`The step does not say “${words}”:\n${this.#step.text}`);
    }
    return words;
  }

  /** Follows a path such as `Ledger → Assets → token`, which begins in the navigation. */
  async open(path: string): Promise<void> {
    const [entry = '', subPage, link] = this.term(path).split(' → ');
    await openEntry(this.#page, entry, subPage);
    await this.#page
      .locator('nav a[aria-current]')
      .filter({ hasText: subPage ?? entry })
      .first()
      .waitFor();
    if (link !== undefined) {
      await this.#control(link, this.#page.locator('main')).click();
    }
  }

  /** The first link or button with this label. */
  control(label: string, within: Locator = this.#page.locator('main')): Locator {
    return this.#control(this.term(label), within);
  }

  async click(label: string, within?: Locator): Promise<void> {
    await this.control(label, within).click();
  }

  /** Waits until the term is visible, as whole words. */
  async see(term: string, within: Locator = this.#page.locator('main')): Promise<void> {
    const words = new RegExp(String.raw`(?<![\w-])${RegExp.escape(this.term(term))}(?![\w-])`);
    await within.getByText(words).filter({ visible: true }).first().waitFor();
  }

  /** A tutorial leaves out the arrow before a label, and the count or the details in brackets after it. */
  #control(label: string, within: Locator): Locator {
    const name = new RegExp(String.raw`^(?:← )?${RegExp.escape(label)}(?: \d+| \(.*\)| ▾)?$`);
    return within.getByRole('link', { name }).or(within.getByRole('button', { name })).first();
  }
}
