const MAX_SIZE = 5000;

/** A map that forgets its oldest entries. */
export class RecentMap<Value> extends Map<string, Value> {
  remember(key: string, value: Value): Value {
    if (this.set(key, value).size > MAX_SIZE) {
      this.delete(this.keys().next().value!);
    }
    return value;
  }
}
