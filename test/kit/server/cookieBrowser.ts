/** Requests pages like a browser: it keeps cookies, also between the ports of a host, and follows redirects. */
export class CookieBrowser {
  readonly #cookies = new Map<string, string>();
  /** The URL of the last response. */
  address = '';

  async open(
    address: string,
    { method = 'GET', language = 'en' }: { readonly method?: string; readonly language?: string } = {},
  ): Promise<Response> {
    for (let next = address; ; ) {
      this.address = next;
      const cookie = [...this.#cookies].map(([name, value]) => `${name}=${value}`).join('; ');
      const response = await fetch(next, {
        method,
        redirect: 'manual',
        headers: { cookie, 'accept-language': language },
      });
      for (const [pair = ''] of response.headers.getSetCookie().map((text) => text.split(';'))) {
        const [name = '', ...value] = pair.split('=');
        this.#cookies.set(name, value.join('='));
      }
      const target = response.headers.get('location');
      if (target === null) {
        return response;
      }
      next = new URL(target, next).href;
    }
  }
}
